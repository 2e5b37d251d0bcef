<?php

declare(strict_types=1);

namespace Pogod\Steps;

use RuntimeException;

/** A step, a sleep or a wait was refused. The message names it, and the code is that of pogod's answer, if any. */
class StepException extends RuntimeException
{
}
