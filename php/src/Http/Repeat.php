<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Whether a request may be sent again after an unknown outcome.
 *
 * @internal
 */
enum Repeat
{
    case Never;

    /** It does no harm twice. */
    case Always;

    /** It has a number, by which the cluster knows it. */
    case Numbered;

    /** Its idempotency key makes it harmless twice, on any node. Its number gives all tries the same answer. */
    case Keyed;
}
