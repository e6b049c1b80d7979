ringside_test(glossary)
ringside_test(language LINK views-window)
ringside_test(fault_text LINK views-window)
