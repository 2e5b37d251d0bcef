<?php

declare(strict_types=1);

namespace Pogod\Symfony;

/** What has become of a signal. Only an accepted one has changed anything. */
enum SignalOutcome
{
    /** The job keeps it, and goes on if it waits for it. */
    case Accepted;

    /** The job has a signal of that name already, and the first one counts. */
    case Duplicate;

    /** The job's wait for it has timed out. */
    case TooLate;

    /** No job has the id or the key: it was not dispatched yet, or is done. */
    case NoJob;
}
