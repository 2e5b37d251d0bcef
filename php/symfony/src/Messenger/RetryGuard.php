<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Answers\Code;
use Pogod\Attempts\Attempt;
use Pogod\Client;
use Pogod\Symfony\Lock\Folder;
use Psr\Log\LoggerInterface;
use RuntimeException;
use WeakMap;

/**
 * A message in a failure transport on pogod is two jobs: the failed one, which is the record, and its copy. Either can
 * be retried, and only the one that starts first may run.
 *
 * Removing the other is not enough. A record that was retried has a new id, and messenger:failed:retry runs a copy that
 * it has only listed. So the first also leaves a mark, which the second finds.
 *
 * @internal
 */
final class RetryGuard
{
    /** How long the second may be late, in a paused queue or at a command's question. */
    private const MARK_SECONDS = 7 * 86_400.0;

    private readonly Folder $marks;

    /** @var WeakMap<Attempt, bool> what claim() has said */
    private readonly WeakMap $claims;

    public function __construct(private readonly Client $client, private readonly LoggerInterface $logger)
    {
        $this->marks = new Folder($client, 'symfony:retried');
        $this->claims = new WeakMap();
    }

    /** Says whether the job may run, and if so removes the other. If not, the caller must remove the job. */
    public function claim(JobStamp $stamp): bool
    {
        // @mago-expect analysis:invalid-property-write this changes the WeakMap, not the property
        return $this->claims[$stamp->attempt] ??= $this->decide($stamp);
    }

    /**
     * For a message that a command has only listed, so that no lease keeps a second command away. False: another has
     * begun it. The mark ends with a command that does not settle the message, or else after an attempt's time.
     */
    public function beginListed(JobStamp $stamp): bool
    {
        $key = "listed:$stamp->job";
        if (!$this->marks->store()->add($key, '', Dsn::DEFAULT_TIMEOUT)) {
            $this->logger->warning('Another command has retried the failed message {0} within an hour.', [$stamp->job]);

            return false;
        }

        $attempt = $stamp->attempt;
        register_shutdown_function(fn (): bool => $attempt->hasEnded() || $this->marks->store()->delete($key));

        return true;
    }

    public function removeOther(Payload $payload): void
    {
        if ($payload->copy && $this->client->delete(...$payload->copy) !== Code::ACCEPTED) {
            $this->logger->notice('Job {1} of "{0}" was not deleted. If it exists, do not retry it.', $payload->copy);
        }
        if ($payload->record) {
            $this->forget(...$payload->record);
        }
    }

    /** True: it was still a failed job, and is none now. */
    public function forget(string $queue, string $id): bool
    {
        $answer = $this->client->node()->forgetFailed($queue, $id);
        if (!$answer->isAccepted()) {
            $this->logger->warning('The failed job {1} of "{0}" was not removed. Do not retry it.', [$queue, $id]);
        }

        return $answer->isAccepted() && $answer->fields['count'] > 0;
    }

    private function decide(JobStamp $stamp): bool
    {
        $payload = $stamp->payload;
        if ($payload->record) {
            // A record that was still there can never be retried, so it needs no mark.
            return $this->forget(...$payload->record) || $this->mark($stamp->job, 'copy');
        }
        if (!$payload->copy) {
            return true;
        }

        $isFirst = $this->mark($payload->copy[1], 'record');
        if ($isFirst) {
            $this->removeOther($payload);
        }

        return $isFirst;
    }

    /**
     * The mark names the first, which is so again after a crash. In doubt a message runs twice, and is not lost.
     *
     * @param 'record'|'copy' $which
     */
    private function mark(string $copyId, string $which): bool
    {
        try {
            $isNew = $this->marks->store()->add($copyId, $which, self::MARK_SECONDS);
            $first = $isNew ? $which : ($this->marks->store()->get($copyId) ?? $which);
        } catch (RuntimeException $e) {
            $this->logger->notice('The failed message {0} may be retried twice: {1}', [$copyId, $e->getMessage()]);

            return true;
        }

        if ($first !== $which) {
            $this->logger->warning('The failed message {0} was retried another way, and is left to that.', [$copyId]);
        }

        return $first === $which;
    }
}
