// SPDX-License-Identifier: GPL-3.0-or-later
// Lets the portable archive run on a system without fonts, keyboard data or a graphics driver.
//
// bundle.sh links this library ahead of Qt, so Qt calls the functions below in place of the
// originals. Unlike environment variables, this does not affect ssh, ffmpeg or the browser.
#include <EGL/egl.h>
#include <fontconfig/fontconfig.h>
#include <xkbcommon/xkbcommon-compose.h>
#include <xkbcommon/xkbcommon.h>

#include <cstdlib>
#include <dlfcn.h>
#include <filesystem>
#include <string>

namespace {

std::string bundledPath(const char* name) {
    std::error_code ignored;
    const auto program = std::filesystem::read_symlink("/proc/self/exe", ignored);
    return program.parent_path().parent_path() / "share/ringside" / name;
}

template <typename Function>
Function* original(const char* name) {
    return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name));
}

/// The bundled configuration includes the system's. A configuration chosen by the user is kept.
bool loadFontConfiguration() {
    if (std::getenv("FONTCONFIG_FILE") || std::getenv("FONTCONFIG_PATH"))
        return false;
    const std::string path = bundledPath("fonts.conf");
    FcConfig* config = FcConfigCreate();
    const bool isLoaded
        = FcConfigParseAndLoad(config, reinterpret_cast<const FcChar8*>(path.c_str()), FcTrue)
        && FcConfigSetCurrent(config);
    FcConfigDestroy(config); // fontconfig holds its own reference
    return isLoaded;
}

} // namespace

extern "C" FcBool FcInit() {
    static const bool isLoaded = loadFontConfiguration();
    return isLoaded ? FcTrue : original<decltype(FcInit)>("FcInit")();
}

/// The original fails on a system without keyboard data, which leaves Wayland without a keyboard.
extern "C" xkb_context* xkb_context_new(xkb_context_flags flags) {
    xkb_context* context = original<decltype(xkb_context_new)>("xkb_context_new")(
        static_cast<xkb_context_flags>(flags | XKB_CONTEXT_NO_DEFAULT_INCLUDES));
    if (context && !(flags & XKB_CONTEXT_NO_DEFAULT_INCLUDES)) {
        xkb_context_include_path_append_default(context);
        xkb_context_include_path_append(context, "/usr/share/X11/xkb");
        xkb_context_include_path_append(context, bundledPath("xkb").c_str());
    }
    return context;
}

/// The bundled library would look for the tables of dead keys only where it was installed.
extern "C" xkb_compose_table* xkb_compose_table_new_from_locale(
    xkb_context* context, const char* locale, xkb_compose_compile_flags flags) {
    setenv("XLOCALEDIR", "/usr/share/X11/locale", 0); // the usual default
    return original<decltype(xkb_compose_table_new_from_locale)>(
        "xkb_compose_table_new_from_locale")(context, locale, flags);
}

// On Wayland, Qt draws a title bar only if EGL initializes, although it draws it in software. The
// system's driver may be missing or may need newer libraries than the bundled ones. Ringside uses
// no OpenGL, so these functions report a display without extensions and load no driver.

extern "C" const char* eglQueryString(EGLDisplay, EGLint) {
    return "";
}

extern "C" EGLDisplay eglGetPlatformDisplay(EGLenum, void*, const EGLAttrib*) {
    static char placeholder = 0;
    return &placeholder;
}

extern "C" EGLBoolean eglInitialize(EGLDisplay, EGLint* major, EGLint* minor) {
    if (major && minor)
        *major = *minor = 1;
    return EGL_TRUE;
}

extern "C" EGLBoolean eglTerminate(EGLDisplay) {
    return EGL_TRUE;
}
