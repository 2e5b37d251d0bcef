<?php

declare(strict_types=1);

namespace Pogod\Steps;

use RuntimeException;

/** Code that handles a job's failure has asked for a step, a sleep or a wait that the job had not finished. */
final class NotFinished extends RuntimeException
{
}
