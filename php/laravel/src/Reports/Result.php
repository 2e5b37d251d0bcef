<?php

declare(strict_types=1);

namespace Pogod\Laravel\Reports;

use Illuminate\Contracts\Queue\ShouldBeEncrypted;
use Pogod\Attempts\Report;
use Pogod\Attempts\TrueState;
use Pogod\JobStatus;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Payload\Tracking;
use ValueError;

/**
 * What pogod keeps as a job's result: the value, its encrypted form, or the true state of a job that was only acked.
 *
 * @internal
 */
final class Result
{
    private const ENCRYPTED = EncryptedResults::MEMBER;

    /** Laravel's encryption makes 16 bytes of 9, and that must fit into 1 MiB. */
    private const MOST_BYTES_TO_ENCRYPT = 512 << 10;

    /**
     * @param object|null $job the driver's
     *
     * @return string JSON
     */
    public static function toKeep(object $handler, ?object $job, mixed $value): string
    {
        $json = Report::encode($value);

        // A value may come from a visitor, and must not pass for one of the other forms. Report's escape is not
        // enough for a page with the package of 0.6, which looks for a state in the decoded value.
        $isAmbiguous = preg_match('/^\{"(' . self::ENCRYPTED . '|' . TrueState::MEMBER . ')":/', $json) === 1;
        $isSecret = $handler instanceof ShouldBeEncrypted || EncryptedResults::areNeededBy($job);
        if (!$isSecret && !$isAmbiguous) {
            return $json;
        }

        if (strlen($json) > self::MOST_BYTES_TO_ENCRYPT) {
            throw new ValueError('an encrypted result has ' . strlen($json)
                . ' bytes as JSON, and may have 512 KiB: store it, and give its path');
        }

        return $job instanceof CurrentJob ? EncryptedResults::seal($json) : $json;
    }

    /**
     * For a job that is acked although it is not done. Its handle must not say `completed`.
     *
     * @param 'stopped'|'failed'|'unknown' $state
     */
    public static function correctState(CurrentJob $job, string $state, ?string $error = null): void
    {
        if (Tracking::handleIn((array) ($job->payload()['tags'] ?? [])) !== null) {
            $job->attemptReport()->setTrueState(new TrueState($state, $error));
        }
    }

    /** The status for the application, of that which pogod has given. */
    public static function open(JobStatus $status): JobStatus
    {
        return new JobStatus(...[
            'progress' => ProgressMessage::open($status->progress),
            'result' => EncryptedResults::open($status->result),
        ] + get_object_vars($status));
    }
}
