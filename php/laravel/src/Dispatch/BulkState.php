<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dispatch;

/**
 * What becomes of the jobs of a Bulk. Only Open ever changes.
 *
 * @internal
 */
enum BulkState
{
    /** They wait, because more are to come. */
    case Open;

    /** They run. */
    case Whole;

    /** They never run. */
    case Dropped;
}
