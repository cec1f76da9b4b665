// What the module Workbook needs of minizip and Expat; no other module of the product imports it.
#pragma once

#include <expat.h>
#include <malloc.h>
#include <minizip/unzip.h>
// For the tests, which make workbooks.
#include <minizip/zip.h>
#include <stdlib.h>
#include <string.h>

// Whether the bytes contain a word. memmem is a GNU extension, which Swift does not import.
static inline int caramelo_contains(const void *bytes, long count, const char *word) {
    long length = strlen(word);
    for (const char *at = bytes; count >= length; at++, count--) {
        if (*at == *word && memcmp(at, word, length) == 0) return 1;
    }
    return 0;
}
