# SPDX-License-Identifier: GPL-3.0-or-later
"""The notes of ringside-cli torchrun on wrong training, and their absence from correct scripts.

Every rank is a process, so the less common cases run only in the full tier."""
import re
import unittest
from pathlib import Path

from pytorch_support import needs_pytorch
from tiers import full_tier_only
from torchrun_support import ScriptTest

CASES = Path(__file__).resolve().parent / "scripts/training_cases.py"
NOTE = re.compile(r"(?:Parameter .* first (?:differs|contains)|From the first step on|Weights never change).*")
CORRECT = ("sharded_by_hand", "tensor_parallel", "pipeline", "local_sgd")
MORE_CORRECT = ("by_hand", "without_optimizer", "rounding", "accumulation", "scaler", "frozen_and_unused", "gan",
                "warm_up", "uneven_inputs", "zero", "fsdp1", "fsdp2", "dtensor", "mesh:4", "experts",
                "averaged_at_the_end", "local_sgd_in_ddp", "gossip", "parameter_server", "one_batch")


@needs_pytorch
class Training(ScriptTest):
    def expect(self, cases, *fragments, options=()):
        """One note for each fragment, and no other."""
        ranks = sum(int(case.partition(":")[2] or 2) for case in cases)
        done = self.cli("torchrun", "--cpu-only", "--nproc-per-node", ranks, *options, CASES, *cases)
        self.assertEqual(done.returncode, 0, done.stderr)
        notes = NOTE.findall(done.stderr)
        self.assertEqual(len(notes), len(fragments), notes)
        for note, fragment in zip(notes, fragments):
            self.assertIn(fragment, note)
        return notes

    def test_correct_scripts_get_no_note(self):
        self.expect(CORRECT)

    @full_tier_only
    def test_more_correct_scripts_get_no_note(self):
        self.expect(MORE_CORRECT)

    def test_each_kind_of_note_is_recorded(self):
        notes = self.expect(["wrong_start", "wrong_same_data", "wrong_detached"],
                            "wrong_start.0.weight first differs between ranks 0 and 1 before the first update, so",
                            "ranks 2 and 3 compute equal gradients",
                            "rank 4: 4 of the optimizer's 5 parameters, starting with wrong_detached.0.weight,",
                            options=["--record", "run.ringside"])
        replay = self.cli("simulate", "run.ringside")
        self.assertEqual(NOTE.findall(replay.stdout + replay.stderr), notes)

    @full_tier_only
    def test_different_starts_without_an_optimizer(self):
        self.expect(["wrong_start_without_optimizer"], "before the first update, so the ranks train different models")

    def test_ddp_exchanges_the_wrong_batch(self):
        self.expect(["wrong_no_sync", "wrong_rate"], "after step 1, although DistributedDataParallel",
                    "The learning rate is 0 in every step")

    def test_notes_say_what_was_seen(self):
        self.expect(["wrong_unfreeze", "wrong_fsdp_order", "wrong_nan"],
                    "after step 4. It was frozen when DistributedDataParallel was constructed",
                    "rank 2: 4 of the optimizer's 4 parameters belong to no module",
                    "wrong_nan.2.weight first contains NaN or infinity on rank 4 after step 6.")

    @full_tier_only
    def test_different_schedules(self):
        self.expect(["wrong_schedule"], "after step 4, in which their learning rates are 0.1 and 0.05")

    def test_only_the_loss_is_exchanged(self):
        self.expect(["wrong_logged"], "after step 1, and they exchange neither gradients nor weights. If")

    @full_tier_only
    def test_one_gradient_is_left_out(self):
        self.expect(["wrong_left_out"], "wrong_left_out.2.bias first differs between ranks 0 and 1 after step 1, while")

    @full_tier_only
    def test_a_stopped_run_may_yet_average_or_warm_up(self):
        self.expect(["local_sgd", "warm_up", "scaler"], "do not average it later", options=["--steps", 3])


if __name__ == "__main__":
    unittest.main()
