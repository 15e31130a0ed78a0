package io.ottla.demo.screen;

import io.ottla.demo.plot.Check;
import io.ottla.demo.plot.Story;
import java.io.PrintStream;
import java.util.List;

/**
 * Writes the demo's output as plain lines, for a file or a pipe. The scores of the cricket matches come only once, at
 * the end. For use by one thread.
 */
public final class PlainScreen implements Screen {
    private final PrintStream out;
    private final Board board;

    public PlainScreen(PrintStream out, Board board) {
        this.out = out;
        this.board = board;
    }

    @Override
    public void tell(String line) {
        out.println(line);
    }

    @Override
    public void draw(Story story) {
        // Only the final board is written.
    }

    @Override
    public void finish(Story story, List<Check> checks) {
        out.println();
        board.lines(story).forEach(out::println);
        out.println();
        checks.forEach(out::println);
    }
}
