<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

/**
 * What becomes of a debounced job whose token is not the newest.
 *
 * @internal
 */
enum DebounceVerdict
{
    /** The newer job is stored. */
    case Drop;

    /** The newer job may yet come. */
    case Wait;

    /** No newer job will come. */
    case Run;
}
