ringside_test(glossary)
ringside_test(language LINK views-window)
ringside_test(error_text STANDALONE LINK views-window)
