// SPDX-License-Identifier: GPL-3.0-or-later
// CMakeLists.txt compiles this file with each EXPRESSION that the compiler must reject.
#include "app/ringside-web/qt/qt_geometry.h"
#include "app/ringside-web/qt/qt_locale.h"

int main() {
#ifdef EXPRESSION
    static_cast<void>(EXPRESSION);
#endif
}
