<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use LogicException;
use Pogod\Symfony\Reports\HandlerReport;
use ValueError;

/**
 * The progress and the result of the job whose handler runs.
 *
 * They are kept for a message from a transport on pogod, and within Steps::fake(). Anywhere else they are only checked:
 * for a synchronous message, for another transport, in a batch handler, and in a unit test.
 */
final class Reports
{
    /**
     * Says how far the job is. Call it as often as you like: pogod writes at most one value a second.
     *
     * @throws ValueError for a number below 0, or a message of over 1,024 bytes
     */
    public function progress(int|float $done, int|float|null $total = null, string $message = ''): void
    {
        HandlerReport::current()->report->setProgress($done, $total, $message);
    }

    /**
     * Sets what the job leaves when it completes. The last call counts.
     *
     * @throws ValueError     for a value that is not fit for JSON, or has over 1 MiB as that
     * @throws LogicException within a step
     */
    public function result(mixed $value): void
    {
        HandlerReport::current()->setResult($value);
    }
}
