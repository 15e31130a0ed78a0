package io.ottla.broker.node.format;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the error messages for the option {@code --add-scram}, which gives a new cluster its first users. */
class FirstUserTest {
    @Test
    void noPartOfAPasswordWithACommaIsShown() {
        assertThatThrownBy(() -> FirstUser.parse("SCRAM-SHA-256=[name=a,password=hunter,two=x]", new Random(1)))
                .hasMessageEndingWith("a password cannot have a comma")
                .hasMessageNotContainingAny("hunter", "two");
    }
}
