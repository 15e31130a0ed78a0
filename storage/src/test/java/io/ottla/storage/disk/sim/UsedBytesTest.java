package io.ottla.storage.disk.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UsedBytesTest {

    @Test
    void aFoldersSizeIsThatOfItsFilesAfterEachChange() {
        Random random = new Random(1);
        Folder root = new Folder(String.CASE_INSENSITIVE_ORDER);
        for (int step = 0; step < 5_000; step++) {
            change(root, random);
            if (step % 20 == 0) {
                root = random.nextBoolean() ? root.afterKill() : root.afterPowerLoss(random);
            }
            assertThat(root.sizeBytes())
                    .isEqualTo(root.files().mapToLong(Inode::size).sum());
        }
    }

    private static void change(Folder folder, Random random) {
        String name = anyName(random);
        Object node = folder.find(name).orElse("");
        switch (random.nextInt(12)) {
            case 0 -> folder.put(name, new Inode(0));
            case 1 -> folder.put(name, folder.emptyLikeThis());
            case 2 -> folder.remove(name);
            case 3 -> folder.rename(name, folder, anyName(random));
            default -> folder.force();
        }
        // The node may have lost its name, as an open file can.
        if (node instanceof Folder inner) {
            change(inner, random);
        } else if (node instanceof Inode file) {
            file.write(random.nextInt(100), new byte[9], 9, 0);
            file.truncate(random.nextInt(200), 0);
        }
    }

    private static String anyName(Random random) {
        return List.of("a", "A", "b", "c").get(random.nextInt(4));
    }
}
