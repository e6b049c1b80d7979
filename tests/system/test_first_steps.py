#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command line says to someone who is finding their way, or brings an ordinary file."""
import json
import re
import unittest

from test_architectures import Case

# allenai/Olmo-3-1125-32B, which has 32.2 billion parameters
OLMO = {"model_type": "olmo3", "hidden_act": "silu", "hidden_size": 5120, "intermediate_size": 27648,
        "num_attention_heads": 40, "num_hidden_layers": 64, "num_key_value_heads": 8, "vocab_size": 100278}


class Help(Case):
    def helps(self, path=""):
        text = self.cli(f"{path} --help").stdout
        yield path, text
        for name in re.findall(r"(?m)^  ([a-z]+) ", text.partition("Subcommands:")[2]):
            yield from self.helps(f"{path} {name}")

    def test_help_is_wrapped_and_has_its_own_example(self):
        for path, text in self.helps():
            with self.subTest(path):
                self.assertLessEqual(max(map(len, text.splitlines())), 100)
                self.assertIn(f"\nExample: ringside-cli{path}", text)

    def test_suggestions(self):
        self.assertIn('"ringside-cli run --help"', self.cli("help run", 2).stderr)
        self.assertIn('mean "chart:accuracy"', self.cli("export r.ringside --what accuracy --to a.pdf", 2).stderr)

    def test_a_wrong_element_of_a_list_gets_an_example_that_works(self):
        for field in "stragglers", "faults", "changes", "cluster.nodes":
            first = self.cli(f"scenario validate first-run --set {field}=[3]", 2).stderr.splitlines()[0]
            example = re.search(r"such as (\{.*\})", first)[1]
            self.cli(f"scenario validate first-run --set {field}=[{example}]")
        (error,) = self.cli('simulate first-run --set model.layers=[196,"a",10]', 2).stderr.splitlines()
        self.assertIn("[196,64,10]", error)


class OrdinaryFiles(Case):
    def config(self, **changes):
        (self.folder / "config.json").write_text(json.dumps({k: v for k, v in (OLMO | changes).items() if v}))

    def test_an_unknown_dense_model_is_read_as_llama(self):
        self.config()
        self.assertRegex(self.cli("import config.json --to model.json").stdout, "(?s)32.2B.*Llama")
        self.assertIn("Llama", self.cli("predict config.json").stderr)
        self.config(model_type="llama")
        self.assertNotIn("shape", self.cli("import config.json --to model.json").stdout)

    def test_an_unknown_models_key_value_heads_are_read_or_named(self):
        self.config(num_key_value_heads=None, num_kv_heads=OLMO["num_key_value_heads"])
        self.assertIn("32.2B", self.cli("import config.json --to model.json").stdout)
        for changes, cause in ({"hidden_act": "gelu"}, "hidden_act"), ({"vocab_size": None}, "vocab_size"):
            self.config(**changes)
            self.assertIn(cause, self.cli("import config.json", 2).stderr)

    def test_other_unknown_models_are_refused(self):
        for changes in ({"hidden_act": "gelu"}, {"intermediate_size": None}, {"kv_lora_rank": 512},
                        {"moe_intermediate_size": 768}, {"mamba_d_state": 128}, {"is_encoder_decoder": True},
                        {"vision_config": {"depth": 32}}, {"architectures": ["EuroBertForMaskedLM"]},
                        {"layer_types": ["linear_attention", "full_attention"]}):
            self.config(**changes)
            self.assertIn('"olmo3" is not supported', self.cli("import config.json", 2).stderr)

    def test_numbered_categories_are_no_units(self):
        states = "1. Never Married", "2. Married", "3. Widowed"
        rows = (f"{states[row % 3]},{row * 37 % 61}.5,{'ab'[row % 2]}\n" for row in range(200))
        (self.folder / "t.csv").write_text("state,wage,label\n" + "".join(rows))
        self.assertNotIn("units", self.cli("simulate t.csv --set steps=1").stderr)


if __name__ == "__main__":
    unittest.main()
