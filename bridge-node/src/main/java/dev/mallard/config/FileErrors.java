package dev.mallard.config;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes file system errors for users. */
public final class FileErrors {
  private FileErrors() {}

  /**
   * Returns a failure's message. Adds the reason to a file system error, for which the JDK often
   * gives only the file name.
   */
  public static String describe(Exception failure) {
    if (failure instanceof FileSystemException file && file.getReason() == null) {
      String reason =
          switch (file) {
            case NoSuchFileException absent -> "there is no such file or folder";
            case AccessDeniedException denied -> "access is denied";
            case FileAlreadyExistsException taken -> "it already exists";
            default -> "file system error (" + file.getClass().getSimpleName() + ")";
          };
      return file.getFile() + ": " + reason;
    }
    return String.valueOf(failure.getMessage());
  }
}
