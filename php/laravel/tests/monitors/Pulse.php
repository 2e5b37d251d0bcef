<?php

declare(strict_types=1);

namespace Laravel\Pulse;

/** Debian has no Pulse. This keeps the filter that the real one asks for each entry at the end of a request. */
final class Pulse
{
    /** @var callable|null */
    public mixed $filter = null;

    public function filter(callable $filter): void
    {
        $this->filter = $filter;
    }
}
