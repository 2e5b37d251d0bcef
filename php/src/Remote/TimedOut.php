<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Error;

/**
 * Is thrown within the handler of a remote Pogod\Worker when its time is up. `catch (Exception)` lets it pass.
 *
 * @internal
 */
final class TimedOut extends Error
{
}
