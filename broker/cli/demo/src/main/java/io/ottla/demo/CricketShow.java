package io.ottla.demo;

import io.ottla.demo.client.ClientSettings;
import io.ottla.demo.client.Topics;
import io.ottla.demo.plot.Programme;
import io.ottla.demo.screen.Board;
import io.ottla.demo.screen.LiveScreen;
import io.ottla.demo.screen.PlainScreen;
import io.ottla.demo.screen.Screen;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** The demo of consumer groups: an afternoon of cricket. */
record CricketShow(DemoOptions options, ClientSettings settings) implements Show {
    @Override
    public Set<String> existing() throws ExecutionException, InterruptedException {
        return new Topics(settings).existing();
    }

    @Override
    public boolean play() throws DemoException, ExecutionException, InterruptedException {
        new Topics(settings).create();
        DemoOptions.Afternoon afternoon = options.afternoon();
        Programme programme = Programme.of(afternoon.matches(), afternoon.overs(), afternoon.seed());
        Board board = new Board(programme.fixtures());
        Screen screen = Boolean.getBoolean("ottla.demo.live")
                ? new LiveScreen(System.out, board)
                : new PlainScreen(System.out, board);
        return new Demo(settings, programme, options.ballsASecond(), screen).play();
    }

    @Override
    public void clear() throws ExecutionException, InterruptedException {
        new Topics(settings).delete();
    }
}
