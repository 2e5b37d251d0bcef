<?php

declare(strict_types=1);

namespace Pogod\Node;

use Pogod\Http\Api;
use Pogod\Http\Lost;
use Pogod\Http\Refused;
use Pogod\Http\Unsent;
use Throwable;

/**
 * What has become of a report of scheduled tasks. It goes over HTTP, for no native function takes one.
 *
 * @internal
 */
enum TaskReport
{
    case Recorded;

    /** It is refused, as when the schedule is gone. A repeat would not help. */
    case Unwanted;

    /** It may be recorded now, later or never. A repeat counts once. */
    case Unconfirmed;

    /** Begins the schedule of a scheduler that pogod does not run. */
    public const REMOTE = 'remote/';

    private const JSON = JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE | JSON_INVALID_UTF8_SUBSTITUTE;

    /**
     * @param array<string, list<array<string, mixed>>> $report
     * @param Gateway|null                              $node   for a remote scheduler; others use their node's socket
     */
    public static function send(string $schedule, array $report, float $seconds, ?Gateway $node = null): self
    {
        try {
            if (str_starts_with($schedule, self::REMOTE)) {
                // @mago-expect analysis:possible-method-access-on-null a remote scheduler passes its node
                $api = $node->http($seconds);
                $path = 'remote-schedulers/' . Api::segment(substr($schedule, strlen(self::REMOTE))) . '/tasks';
            } else {
                $api = new Api(null, null, null, null, null, $seconds);
                $path = 'schedules/' . Api::segment($schedule) . '/tasks';
            }
            $api->request('POST', $path, 'left_out', (string) json_encode($report, self::JSON));

            return self::Recorded;
        } catch (Refused $e) {
            return $e->isFinal() ? self::Unwanted : self::Unconfirmed;
        } catch (Unsent $e) {
            return in_array($e->getCode(), [400, 401, 403, 404, 405, 413], true) ? self::Unwanted : self::Unconfirmed;
        } catch (Lost) {
            return self::Unconfirmed;
        } catch (Throwable) { // such as a function that is disabled
            return self::Unwanted;
        }
    }
}
