package dev.mallard.family.validator;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A file from {@code mallard validator authorize}.
 *
 * @param signature the validator's signature in hex, if another tool has made it
 */
public record AuthorizationFile(Path path, Optional<String> signature) {}
