<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

/**
 * How far a job has got with its handler and its middleware.
 *
 * @internal
 */
enum Phase
{
    case Delivered;
    case Running;
    case Returned;
    case Thrown;
}
