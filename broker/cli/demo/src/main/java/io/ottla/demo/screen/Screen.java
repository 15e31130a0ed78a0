package io.ottla.demo.screen;

import io.ottla.demo.plot.Check;
import io.ottla.demo.plot.Story;
import java.util.List;

/** Shows the demo to the user. */
public interface Screen {

    /** Shows a message. */
    void tell(String line);

    /** Shows the current state, if it has changed. */
    void draw(Story story);

    /** Shows the final state and the results of the checks. */
    void finish(Story story, List<Check> checks);
}
