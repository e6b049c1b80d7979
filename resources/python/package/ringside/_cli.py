# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ringside-cli, forwards what a script prints, and turns errors into exceptions."""
import codecs
import json
import os
import select
import signal
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

BUNDLED = Path(__file__).parent / "_bundle/bin/ringside-cli"
PREFIX = "ringside-cli: "
STOP_SECONDS = 3
FAILED, USAGE_ERROR, FILE_ERROR, INTERRUPTED = 1, 2, 3, 130


class RingsideError(Exception):
    """A command gave no result. A run that fails is a result, and raises nothing."""


class UsageError(RingsideError, ValueError):
    """An argument or the scenario is invalid, or Python lacks PyTorch or NumPy."""


class FileError(RingsideError, OSError):
    """A file could not be read or written."""


def program() -> str:
    if chosen := os.environ.get("RINGSIDE_CLI"):
        return chosen
    if not BUNDLED.exists():
        raise RingsideError("This copy of the package has no programs. Install the wheel, or set RINGSIDE_CLI to the "
                            "path of ringside-cli.")
    return str(BUNDLED)


def environment() -> dict[str, str]:
    """Conda and OpenCV set these variables to the plugins of their own Qt."""
    foreign = ("QT_PLUGIN_PATH", "QT_QPA_PLATFORM_PLUGIN_PATH")
    variables = {name: value for name, value in os.environ.items() if name not in foreign}
    return variables | {"RINGSIDE_PYTHON": variables.get("RINGSIDE_PYTHON") or sys.executable}


class ErrorStream:
    """Splits standard error into the program's messages, which it keeps, and the script's output, which it prints."""

    def __init__(self, echo: bool = True) -> None:
        self.echo = echo
        self.messages: list[str] = []
        self.last_output = ""
        self._decoder = codecs.getincrementaldecoder("utf-8")("replace")
        self._pending = ""

    def feed(self, data: bytes) -> None:
        """Empty data ends the stream."""
        lines = (self._pending + self._decoder.decode(data, final=not data)).split("\n")
        self._pending = lines.pop()
        for line in lines:
            output, prefix, message = line.partition(PREFIX)
            if prefix:
                self.messages.append(message)
            if output or not prefix:
                self._print(output + "\n")
        # A progress bar does not end its line. Hold back only what may become a message.
        if not data or not (PREFIX in self._pending or PREFIX.startswith(self._pending)):
            self._print(self._pending)
            self._pending = ""

    def _print(self, text: str) -> None:
        self.last_output = (self.last_output + text)[-1000:]
        if self.echo:
            print(text, end="", flush=True)


def follow(process: "subprocess.Popen[bytes]", stream: ErrorStream) -> None:
    """Returns when the process has ended, even if a daemon that a script started keeps the pipe open."""
    assert process.stderr
    poller = select.poll()
    poller.register(process.stderr, select.POLLIN)
    while True:
        has_ended = process.poll() is not None
        if poller.poll(0 if has_ended else 200):
            if not (data := os.read(process.stderr.fileno(), 1 << 16)):
                break
            stream.feed(data)
        elif has_ended:
            break
    stream.feed(b"")
    process.wait()


def stop(process: "subprocess.Popen[bytes]") -> None:
    """The program ends its own children, also when it is killed."""
    try:
        process.terminate()
        process.communicate(timeout=STOP_SECONDS)
    except subprocess.TimeoutExpired:
        pass
    finally:
        process.kill()
        process.wait()


def error_for(code: int, stream: ErrorStream) -> RingsideError:
    if code < 0:
        return RingsideError(f"ringside-cli was ended by a signal: {signal.strsignal(-code)}.")
    if code == INTERRUPTED:
        return RingsideError("ringside-cli was interrupted.")
    text = "\n".join(stream.messages) or f"ringside-cli exited with code {code}. {stream.last_output}".strip()
    return {USAGE_ERROR: UsageError, FILE_ERROR: FileError}.get(code, RingsideError)(text)


def call(arguments: Sequence[str], echo: bool = True) -> tuple[bytes, list[str]]:
    """Returns the standard output and the messages. `echo` prints the rest of standard error."""
    stream = ErrorStream(echo)
    with tempfile.TemporaryFile() as output:
        try:
            process = subprocess.Popen([program(), *arguments], stdin=subprocess.DEVNULL, stdout=output,
                                       stderr=subprocess.PIPE, env=environment())
        except OSError as error:
            raise RingsideError(f"Cannot start {program()}: {error.strerror}.") from None
        with process:
            try:
                follow(process, stream)
            except BaseException:
                stop(process)
                raise
        output.seek(0)
        text = output.read()
    if process.returncode != 0 and not (process.returncode == FAILED and text):
        raise error_for(process.returncode, stream)
    return text, stream.messages


def call_json(command: str, arguments: Sequence[str]) -> tuple[dict[str, Any], list[str]]:
    text, messages = call([command, "--json", *arguments])
    try:
        return json.loads(text), messages
    except ValueError:
        raise RingsideError("\n".join([f"ringside-cli {command} printed no JSON.", *messages])) from None
