<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Where a node speaks HTTP.
 *
 * @internal
 */
final class Address
{
    /** PHP would cut a longer path, and connect to whatever is there. */
    private const LONGEST_SOCKET = PHP_OS_FAMILY === 'Linux' ? 107 : 103;

    /** Seconds to connect to the only address, and to one of several. The latter allows for one lost packet. */
    private const CONNECT_ALONE = 10.0;
    private const CONNECT_AMONG_OTHERS = 2.0;

    /**
     * @param string $name   for messages
     * @param string $remote for stream_socket_client
     * @param string $host   for the header Host
     * @param string $prefix goes before the path of each route
     */
    private function __construct(
        public readonly string $name,
        public readonly string $remote,
        public readonly string $host = 'localhost',
        public readonly string $prefix = '',
        public readonly float $secondsToConnect = self::CONNECT_ALONE,
    ) {
    }

    /**
     * @param string $urls with commas, semicolons or blanks between them; a path may have the first two as well
     *
     * @return non-empty-list<self>
     *
     * @throws Unsent
     */
    public static function ofUrls(string $urls): array
    {
        $each = array_unique(preg_split('~[\s,;]+(?=https?://)~i', trim($urls, " \t\r\n,;")));
        $seconds = count($each) > 1 ? self::CONNECT_AMONG_OTHERS : self::CONNECT_ALONE;

        // @mago-expect analysis:invalid-return-statement a split gives at least one part
        return array_map(static fn (string $url): self => self::ofUrl($url, $seconds), array_values($each));
    }

    /** @throws Unsent if it is no such URL. The message leaves it out, because it may hold a password. */
    public static function ofUrl(string $url, float $secondsToConnect = self::CONNECT_ALONE): self
    {
        $pattern = '~^(https?)://([\w.-]+|\[[\da-f:.]+\])(?::(\d{1,5}))?(/[^\x00-\x20\x7f-\xff?#]*)?$~Di';
        if (!preg_match($pattern, $url, $parts, PREG_UNMATCHED_AS_NULL) || (int) $parts[3] > 65535) {
            throw new Unsent(
                'POGOD_URL must be like https://host:8082 or http://host/prefix, without a user or query, '
                . 'or several of those with commas between them',
                Unsent::BAD_SETTING,
            );
        }

        [, $scheme, $host, $port, $path] = $parts;
        $secure = strtolower($scheme) === 'https';
        if ($secure && !extension_loaded('openssl')) {
            throw new Unsent("$url needs PHP's extension openssl", Unsent::BAD_SETTING);
        }

        $remote = $secure ? "tls://$host:" . ($port ?? 443) : "tcp://$host:" . ($port ?? 80);
        $prefix = rtrim($path ?? '', '/');

        return new self($url, $remote, $port === null ? $host : "$host:$port", $prefix, $secondsToConnect);
    }

    /** @throws Unsent if this PHP cannot connect to it */
    public static function ofSocket(string $path): self
    {
        if (!in_array('unix', stream_get_transports(), true)) {
            throw new Unsent('no node is reachable: this PHP has no unix sockets, so set POGOD_URL');
        }
        if (strlen($path) > self::LONGEST_SOCKET) {
            throw new Unsent("no node is reachable at $path: the path is too long for a socket");
        }

        return new self($path, "unix://$path");
    }

    public function isSecure(): bool
    {
        return str_starts_with($this->remote, 'tls:');
    }

    public function isSocket(): bool
    {
        return str_starts_with($this->remote, 'unix:');
    }
}
