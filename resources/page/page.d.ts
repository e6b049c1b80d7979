// SPDX-License-Identifier: GPL-3.0-or-later OR MIT

/** The result of readPageData(). An exported page runs all other scripts in a function with this parameter. */
declare const page: any;
