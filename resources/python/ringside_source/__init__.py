# SPDX-License-Identifier: GPL-3.0-or-later
"""Analyses and runs the top-level statements of a submitted file or notebook."""
