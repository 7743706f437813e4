"""Compiles the Algorand applications, whose programs are committed so that the build needs no Python.

Without arguments it fails if the committed files are stale. With `--save` it rewrites them.
"""

import argparse
import base64
import hashlib
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

MODULE = Path(__file__).resolve().parent
SOURCES = MODULE / "src/main/algorand"
COMMITTED = MODULE / "src/main/resources/dev/mallard/contracts/algorand"
APPLICATIONS = {
    "Outbox": "mallard/outbox/application.py",
    "Inbox": "mallard/inbox/application.py",
    "StakeRegistry": "mallard/registry/application.py",
    "TokenBridge": "mallard/tokens/application.py",
    "Greeter": "examples/greeter.py",
}
AVM_VERSION = 12
# Stands in for a bridge key, and marks the place where each real key goes.
PLACEHOLDER_KEY = bytes(range(0xA0, 0xB4))


def run_compiler(sources: list[str], variables: dict[str, bytes], folder: Path) -> None:
    """Write the programs and the ARC-56 descriptions of the sources to a folder."""
    command = [sys.executable, "-m", "puyapy", *sources, "--out-dir", str(folder), "--output-bytecode"]
    command += ["--output-arc56", "--target-avm-version", str(AVM_VERSION), "--log-level", "error"]
    for name, value in variables.items():
        command += ["--template-var", f"{name}=0x{value.hex()}"]
    # The compiler looks for `algopy` in the environment that this variable names, and not in its own.
    environment = {**os.environ, "VIRTUAL_ENV": sys.prefix}
    subprocess.run(command, cwd=SOURCES, env=environment, check=True)  # noqa: S603


def compile_all(folder: Path) -> dict[str, str]:
    """Return the content of each file that is committed, by its name."""
    run_compiler(["mallard/logic_signatures.py"], {"BRIDGE_KEY": PLACEHOLDER_KEY}, folder)
    verifier = next(folder.rglob("CertificateVerifier.bin")).read_bytes()
    prefix, suffix = next(folder.rglob("BridgeKeyAccount.bin")).read_bytes().split(PLACEHOLDER_KEY)
    variables = {
        "VERIFIER": hashlib.new("sha512_256", b"Program" + verifier).digest(),
        "KEY_ACCOUNT_PREFIX": prefix,
        "KEY_ACCOUNT_SUFFIX": suffix,
    }
    run_compiler(list(APPLICATIONS.values()), variables, folder)
    programs = {"certificateVerifier": verifier, "keyAccountPrefix": prefix, "keyAccountSuffix": suffix}
    encoded = {name: base64.b64encode(program).decode() for name, program in programs.items()}
    files = {"logic-signatures.json": json.dumps(encoded, indent=2) + "\n"}
    for name in APPLICATIONS:
        description = json.loads(next(folder.rglob(f"{name}.arc56.json")).read_text(encoding="utf-8"))
        # The bytecode is final, so clients need neither the TEAL source nor its template variables.
        del description["source"]
        description["templateVariables"] = {}
        files[f"{name}.arc56.json"] = json.dumps(description, indent=1) + "\n"
    return files


def main() -> int:
    """Check or save the compiled files, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--save", action="store_true", help="rewrite the committed files")
    is_saving = parser.parse_args().save
    with tempfile.TemporaryDirectory() as folder:
        files = compile_all(Path(folder))
    if is_saving:
        COMMITTED.mkdir(parents=True, exist_ok=True)
        for name, content in files.items():
            (COMMITTED / name).write_text(content, encoding="utf-8")
    if {path.name: path.read_text(encoding="utf-8") for path in COMMITTED.iterdir()} != files:
        sys.stderr.write(f"The files in {COMMITTED} do not match the sources: run .ci/algorand --save.\n")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
