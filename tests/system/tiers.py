# SPDX-License-Identifier: GPL-3.0-or-later
"""The tier that `packaging/test.sh --tier` chose. A test program that is started directly runs the standard tier."""
import os
import unittest


def by_tier(quick, standard, full):
    return {"quick": quick, "full": full}.get(os.environ.get("RINGSIDE_TIER"), standard)


IS_FULL = by_tier(False, False, True)
full_tier_only = unittest.skipUnless(IS_FULL, "only in the full tier")
not_in_quick_tier = unittest.skipIf(by_tier(True, False, False), "only in the standard tier")
