package io.usher.node.condition;

/**
 * What is wrong, and what to do about it. Each is one line without secrets.
 *
 * @param remedy may be empty
 */
public record Problem(String cause, String remedy) {
    /** Both in the form of all of Usher's warnings. */
    @Override
    public String toString() {
        return remedy.isEmpty() ? cause : cause + "; " + remedy;
    }
}
