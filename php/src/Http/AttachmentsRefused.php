<?php

declare(strict_types=1);

namespace Pogod\Http;

use RuntimeException;

/**
 * A call with attached payloads was refused, perhaps for its form. It is safe to make it anew as plain JSON.
 *
 * @internal
 */
final class AttachmentsRefused extends RuntimeException
{
}
