<?php

declare(strict_types=1);

namespace Pogod\Steps;

use RuntimeException;
use Throwable;

/**
 * A step of tryStep() has used up its tries. Unless the handler catches it, the job fails at once. A retry by hand
 * gives the step new tries.
 */
final class StepFailed extends RuntimeException
{
    /**
     * @param string         $error    the class and the message of its last exception
     * @param Throwable|null $previous that exception. A later attempt gets one of its class, with its message and its
     *                                 code, and nothing else.
     */
    public function __construct(
        public readonly string $step,
        public readonly string $error,
        ?Throwable $previous = null,
    ) {
        parent::__construct("step \"$step\" has used up its tries: $error", 0, $previous);
    }
}
