<?php

declare(strict_types=1);

namespace Pogod\Move;

use RuntimeException;

/**
 * Says why a job cannot be moved. Jobs with the same message are counted together.
 *
 * @internal
 */
final class Unfit extends RuntimeException
{
}
