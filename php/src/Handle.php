<?php

declare(strict_types=1);

namespace Pogod;

use JsonSerializable;
use Stringable;
use ValueError;

/** Names a job before it is pushed, so that the application can ask for it later. Keep it as a string. */
final class Handle implements JsonSerializable, Stringable
{
    private readonly string $text;

    /**
     * @param string|null $text 1 to 100 of `A-Z a-z 0-9 _ . : -`, with a letter or a digit first. Without it, the
     *                          handle is random, and nobody can guess it.
     *
     * @throws ValueError for any other text
     */
    public function __construct(?string $text = null)
    {
        $this->text = $text ?? bin2hex(random_bytes(16));
        if (!self::isValid($this->text)) {
            throw new ValueError('a handle has 1 to 100 of A-Z a-z 0-9 _ . : - and begins with a letter or a digit');
        }
    }

    /** Whether a text can be a handle. */
    public static function isValid(string $text): bool
    {
        return preg_match('/^[A-Za-z0-9][A-Za-z0-9_.:-]{0,99}$/D', $text) === 1;
    }

    /** The tag that gives a job this handle. */
    public function tag(): string
    {
        return "handle:$this->text";
    }

    /** The handle itself. */
    public function __toString(): string
    {
        return $this->text;
    }

    /** The handle itself. */
    public function jsonSerialize(): string
    {
        return $this->text;
    }
}
