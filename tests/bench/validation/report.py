# SPDX-License-Identifier: GPL-3.0-or-later
"""Formats errors, which are always predicted time / measured time - 1."""

import math
import statistics


def heading(text: str) -> None:
    print(f"\n## {text}\n", flush=True)


def signed(error: float) -> str:
    return f"{100 * error:+.1f} %"


def median(errors: list[float]) -> str:
    return f"{100 * statistics.median(map(abs, errors)):.1f} %" if errors else "-"


def percentile_90(errors: list[float]) -> str:
    return f"{100 * sorted(map(abs, errors))[math.ceil(0.9 * len(errors)) - 1]:.1f} %" if errors else "-"


def worst(errors: list[float]) -> str:
    return signed(max(errors, key=abs)) if errors else "-"
