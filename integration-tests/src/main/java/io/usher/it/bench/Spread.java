package io.usher.it.bench;

import java.util.Collection;
import java.util.Locale;

/**
 * The median of some values, and their range.
 *
 * @param median the middle value; of two in the middle the mean
 */
public record Spread(double median, double least, double most) {

    /** Computes it for at least one value. */
    public static Spread of(Collection<Double> values) {
        double[] sorted =
                values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        if (sorted.length == 0) {
            throw new IllegalArgumentException("cannot compute the median of no values");
        }
        int half = sorted.length / 2;
        double median = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
        return new Spread(median, sorted[0], sorted[sorted.length - 1]);
    }

    /** Formats the median and the range for a table. */
    public String text(int decimals) {
        String number = "%,." + decimals + "f";
        return String.format(Locale.ROOT, number + " (" + number + "-" + number + ")", median, least, most);
    }
}
