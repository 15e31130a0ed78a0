package io.ottla.compat.batches;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The traits in which a batch differs from a plain one. They decide all bytes but those of a new producer's id. */
record Recipe(Map<Trait, String> odd) {
    private static final Recipe PLAIN = new Recipe(Map.of());
    private static final int DRAWN_TRAITS_MAX = 4;

    /** Draws a codec, a topic, a size and a few odd traits. Half of these traits are those of the codec's frames. */
    static Recipe of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Recipe recipe = PLAIN.with(Trait.CODEC, pick(Trait.CODEC.options(), random));
        for (Trait setting : List.of(Trait.TOPIC, Trait.SIZE)) {
            recipe = random.nextBoolean() ? recipe : recipe.with(setting, pick(setting.oddValues(), random));
        }
        String codec = recipe.get(Trait.CODEC);
        boolean isAboutFrames = !codec.equals("none") && random.nextBoolean();
        List<Trait> traits = traits(trait -> isAboutFrames ? trait.shapesFramesOf(codec) : trait.appliesTo(codec));
        for (int left = 1 + random.nextInt(DRAWN_TRAITS_MAX); left > 0; left--) {
            Trait trait = pick(traits, random);
            recipe = recipe.with(trait, pick(trait.oddValues(), random));
        }
        return recipe;
    }

    /** Each odd value alone, in each codec. The forms of frames come below and above 64 KiB. */
    static List<Recipe> withOneOddTrait() {
        List<Recipe> recipes = new ArrayList<>();
        for (String codec : Trait.CODEC.options()) {
            for (Trait trait : traits(each -> each.appliesTo(codec))) {
                for (String value : trait.oddValues()) {
                    Recipe recipe = PLAIN.with(Trait.CODEC, codec).with(trait, value);
                    recipes.add(recipe);
                    if (trait.shapesFramesOf(codec)) {
                        recipes.add(recipe.with(Trait.SIZE, "large"));
                    }
                }
            }
        }
        return recipes;
    }

    /** Reads the form that {@link #toString} prints. */
    static Recipe parse(String text) {
        Recipe recipe = PLAIN;
        for (String word : text.split(" ", -1)) {
            String[] parts = word.split("=", 2);
            recipe = recipe.with(Trait.valueOf(parts[0].toUpperCase(Locale.ROOT).replace('.', '_')), parts[1]);
        }
        return recipe;
    }

    private static List<Trait> traits(Predicate<Trait> wanted) {
        return Stream.of(Trait.values())
                .filter(trait -> !trait.isSetting() && wanted.test(trait))
                .toList();
    }

    private static <T> T pick(List<T> options, SplittableRandom random) {
        return options.get(random.nextInt(options.size()));
    }

    Recipe with(Trait trait, String value) {
        Map<Trait, String> changed = new EnumMap<>(Trait.class);
        changed.putAll(odd);
        changed.put(trait, value);
        changed.remove(trait, trait.plain());
        return new Recipe(changed);
    }

    /** Drops traits as long as the recipe still has the property. */
    Recipe smallest(Predicate<Recipe> property) {
        for (Trait trait : odd.keySet()) {
            Recipe smaller = with(trait, trait.plain());
            if (property.test(smaller)) {
                return smaller.smallest(property);
            }
        }
        return this;
    }

    String get(Trait trait) {
        return odd.getOrDefault(trait, trait.plain());
    }

    boolean is(Trait trait, String value) {
        if (!trait.options().contains(value)) {
            throw new IllegalArgumentException(trait.key() + " has no value " + value);
        }
        return get(trait).equals(value);
    }

    boolean isOdd(Trait trait) {
        return odd.containsKey(trait);
    }

    int number(Trait trait) {
        return Integer.parseInt(get(trait));
    }

    /** The number for a field whose correct value is {@code right}. */
    long stated(Trait trait, long right) {
        return switch (get(trait)) {
            case "right", "none" -> right;
            case "oneMore" -> right + 1;
            case "oneLess" -> right - 1;
            case "wrong" -> right ^ 1;
            default -> Long.parseLong(get(trait));
        };
    }

    @Override
    public String toString() {
        return odd.entrySet().stream()
                .map(entry -> entry.getKey().key() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }
}
