# SPDX-License-Identifier: GPL-3.0-or-later
"""Measurements of real systems and their comparison with Ringside's predictions; see validate.py."""
