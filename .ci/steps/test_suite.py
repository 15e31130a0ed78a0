"""Tests which classes are due on Kafka, in a repository of its own."""

from stand_ins import WithStandIns
from suite import Suite

CLASSES = {"SelectedTargets": "", "Load": "", "Base": "SelectedTargets", "ATest": "Base", "BTest": "Base Load", "OwnTest": "Load"}


class Changes(WithStandIns):
    def setUp(self) -> None:
        super().setUp()
        for name, text in CLASSES.items():
            self.write(name, text)
        self.commit("<kafka.version>1</kafka.version>\n", "pom.xml")

    def write(self, name: str, text: str, module: str = "compat-tests") -> None:
        file = self.checkout / module / f"src/test/java/io/{name}.java"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def due(self, release: str = "HEAD") -> list[str]:
        return [test.simple_name for test in Suite(self.checkout).due_on_kafka(release)]

    def test_a_changed_or_new_test_is_due(self) -> None:
        self.assertEqual(self.due(), [])
        self.write("ATest", "Base changed")
        self.write("NewTest", "Base")
        self.assertEqual(self.due(), ["ATest", "NewTest"])

    def test_the_users_of_a_changed_class_are_due(self) -> None:
        self.write("Load", "changed")
        self.assertEqual(self.due(), ["BTest"])

    def test_all_are_due_with_another_kafka(self) -> None:
        (self.checkout / "pom.xml").write_text("<kafka.version>1</kafka.version>\n<other/>\n")
        self.assertEqual(self.due(), [])
        (self.checkout / "pom.xml").write_text("<kafka.version>2</kafka.version>\n")
        self.assertEqual(self.due(), ["ATest", "BTest"])

    def test_all_are_due_in_a_clone_without_the_release(self) -> None:
        self.assertEqual(self.due("0123456789"), ["ATest", "BTest"])

    def test_a_file_that_has_only_moved_is_not_edited(self) -> None:
        body = "".join(f"int field{number};\n" for number in range(20))
        self.commit(f"package a;\n\nimport a.B;\n\n{body}", "a/Moved.java")
        self.commit("class Edited {}\n", "a/Edited.java")
        (self.checkout / "b").mkdir()
        self.git("mv", "a/Moved.java", "b/Moved.java")
        (self.checkout / "b/Moved.java").write_text(f"package b;\n\nimport b.B;\n\n{body}")
        (self.checkout / "a/Edited.java").write_text("final class Edited {}\n")
        (self.checkout / "a/New.java").write_text("class New {}\n")
        self.assertEqual(Suite(self.checkout).edited_since("HEAD", "*.java"), {"a/Edited.java", "a/New.java"})

    def test_a_simulation_in_a_nested_module_is_found(self) -> None:
        self.write("NewSimulationTest", "@Seeded(1)", "broker/part")
        self.assertEqual(Suite(self.checkout).simulations()["New"].module, "broker/part")
