# SPDX-License-Identifier: GPL-3.0-or-later
# Writes a source file with a hash of the engine's sources. Usage:
#   cmake -DENGINE=DIRECTORY -DOUTPUT=FILE -P source_hash.cmake
file(GLOB_RECURSE sources RELATIVE ${ENGINE} ${ENGINE}/*.cpp ${ENGINE}/*.h)
list(SORT sources)
set(hashes "")
foreach(source IN LISTS sources)
  file(SHA256 ${ENGINE}/${source} hash)
  string(APPEND hashes ${hash})
endforeach()
string(SHA256 hash "${hashes}")
string(SUBSTRING ${hash} 0 10 hash)
file(WRITE ${OUTPUT}
  "#include <string_view>\n"
  "namespace ringside {\n"
  "std::string_view engineSourceHash();\n"
  "std::string_view engineSourceHash() { return \"${hash}\"; }\n"
  "}\n")
