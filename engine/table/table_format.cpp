// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/table_format.h"

#include "engine/base/text_encoding.h"
#include "engine/table/record_scanner.h"
#include "engine/table/table_cell.h"

#include <algorithm>

namespace ringside {

namespace {

using namespace std::string_view_literals;

struct FormatSignature {
    std::string_view magic, name;
    std::size_t offset = 0;
};

constexpr FormatSignature binarySignatures[]{{"PK\x03\x04", "ZIP (.xlsx, .ods, .zip)"},
    {"\xD0\xCF\x11\xE0", "Excel (.xls)"}, {"PAR1\x15", "Parquet"}, {"\x93NUMPY", "NumPy"},
    {"\x89HDF", "HDF5"}, {"\3757zXZ", "xz"}, {"1AY&SY", "bzip2", 4},
    {"\x28\xB5\x2F\xFD", "Zstandard"}, {"7z\xBC\xAF", "7z"}, {"Rar!\x1A", "RAR"},
    {"ustar\0"sv, "tar", 257}, {"ustar  \0"sv, "tar", 257}, {"ARROW1\0"sv, "Arrow (Feather)"},
    {"FEA1\0"sv, "Arrow (Feather)"}, {"Obj\x01", "Avro"}, {"\x80\x02", "Python pickle"},
    {"\x80\x03", "Python pickle"}, {"\x80\x04", "Python pickle"}, {"\x80\x05", "Python pickle"},
    {"MATLAB 5.0 MAT-file", "MATLAB"}, {"MATLAB 7.3 MAT-file", "MATLAB"},
    {"RDX2\nX\n", "R (.RData)"}, {"RDX3\nX\n", "R (.RData)"}, {"X\n\0\0\0"sv, "R (.rds)"},
    {"$FL2@(#)", "SPSS"}, {"$FL3@(#)", "SPSS"}, {"<stata_dta>", "Stata"},
    {"\xC2\xEA\x81\x60", "SAS", 12}, {"%PDF-", "PDF"}};

constexpr FormatSignature textSignatures[]{{"<!doctype html", "HTML"}, {"<html", "HTML"},
    {"<table", "HTML"}, {"<?xml", "XML"}, {"%%matrixmarket", "Matrix Market"},
    {"version https://git-lfs", "Git LFS pointer"}};

/// The first entry of a ZIP archive has its name at offset 30.
bool isNumpyArchive(std::string_view bytes) {
    constexpr std::size_t lengthOffset = 26, nameOffset = 30;
    return bytes.starts_with("PK\x03\x04") && bytes.size() > nameOffset
        && bytes.substr(nameOffset, static_cast<unsigned char>(bytes[lengthOffset]))
               .ends_with(".npy");
}

/// The number of index:value pairs after the label, or -1 if the record has another form.
int countLibsvmPairs(const TableRecord& record) {
    const auto isIndex = [](std::string_view text) {
        return !text.empty() && text.find_first_not_of("0123456789") == text.npos
            && (text.size() == 1 || text[0] != '0');
    };
    const std::string_view label = record.cells.front(); // or several, such as "2,5"
    if (!cellNumber(label, '.') && label.find_first_not_of("0123456789,") != label.npos)
        return -1;
    int pairs = 0;
    for (std::size_t i = 1; i < record.cells.size() && !record.cells[i].starts_with('#'); ++i) {
        const std::string_view cell = record.cells[i], index = cell.substr(0, cell.find(':'));
        if (index == cell || !(isIndex(index) || index == "qid")
            || !cellNumber(cell.substr(index.size() + 1), '.'))
            return -1;
        ++pairs;
    }
    return pairs;
}

} // namespace

std::string_view binaryFormatName(std::string_view bytes) {
    if (isNumpyArchive(bytes))
        return "NumPy (.npz)";
    for (const auto& [magic, name, offset] : binarySignatures)
        if (bytes.size() > offset && bytes.substr(offset).starts_with(magic))
            return name;
    return {};
}

std::string_view textFormatName(std::string_view text) {
    constexpr std::size_t signatureLength = 32;
    const auto skipSpace = [](std::string_view rest) {
        return rest.substr(std::min(rest.find_first_not_of(" \t\r\n"), rest.size()));
    };
    const std::string_view start = skipSpace(text);
    const std::string folded = foldedText(start.substr(0, signatureLength));
    for (const FormatSignature& signature : textSignatures)
        if (folded.starts_with(signature.magic))
            return signature.name;
    if (start.starts_with('[') || start.starts_with('{'))
        if (skipSpace(start.substr(1)).find_first_of("[{\"") == 0)
            return "JSON";
    return isLibsvm(text) ? "LIBSVM (index:value)" : "";
}

bool isLibsvm(std::string_view text) {
    constexpr int maxRecords = 20;
    RecordScanner scanner(text.substr(0, text.find_last_of("\r\n")), ' ');
    TableRecord record;
    int pairs = 0;
    for (int records = 0; records < maxRecords && scanner.next(record);) {
        if (record.cells.front().starts_with('#'))
            continue;
        const int count = countLibsvmPairs(record);
        if (count < 0)
            return false;
        pairs += count;
        ++records;
    }
    return pairs > 0;
}

} // namespace ringside
