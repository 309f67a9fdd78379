<?php
/** Turns shortcodes into tags: `[ds raft-cluster nodes="5"]Five servers.[/ds]`, or `[ds-at time="1s" do="heal"]`. */

defined( 'ABSPATH' ) || exit;

/** Matches the start tag of a paragraph that is no step, answer or caption. */
const DS_ELEMENTS_PARAGRAPH = '<p(?![^<>]*\s(?:slot|hidden|data-))(?:\s[^<>]*+)?>';

function ds_elements_is_shortcode( $name ) {
	return 'ds' === $name || ( str_starts_with( $name, 'ds-' ) && isset( ds_elements_tags()[ $name ] ) );
}

/** KSES took the shortcode for text when the post was saved, so it must check the tag now. */
function ds_elements_start_tag( $opener ) {
	$attributes = '';
	foreach ( $opener->attributes as $key => $value ) {
		if ( ! is_int( $key ) ) {
			$attributes .= " $key=\"" . esc_attr( $value ) . '"';
		} elseif ( preg_match( '/^[\w-]+$/', $value ) ) {
			// A word without a value is a boolean attribute, such as `paused`.
			$attributes .= " $value";
		}
	}
	return ds_elements_escape_output( wp_kses( "<$opener->tag$attributes>", 'post' ) );
}

/** Text that WordPress will neither run as a shortcode nor give curly quotes. */
function ds_elements_literal( $text ) {
	return strtr( $text, array( '[' => '&#x5B;', '"' => '&#34;', "'" => '&#39;', '-' => '&#45;' ) );
}

function ds_elements_unknown_name( $opener ) {
	$names = preg_replace( '/^ds-/', '', preg_grep( '/^ds-(at|note|node|link)$/', array_keys( ds_elements_tags() ), PREG_GREP_INVERT ) );
	/* translators: 1: a shortcode, 2: names of elements */
	$message = __( '%1$s must start with an element name. Choose from: %2$s.', 'ds-elements' );
	return '<strong>' . ds_elements_literal( esc_html( sprintf( $message, $opener->text, implode( ', ', array_unique( $names ) ) ) ) ) . '</strong> ';
}

/** The HTML for one token. */
function ds_elements_write( $token, $in_diagram ) {
	switch ( $token->type ) {
		case 'opener':
			return $token->tag ? ds_elements_start_tag( $token ) . ( isset( $token->closer ) ? '' : "</$token->tag>" ) : ds_elements_unknown_name( $token );
		case 'closer':
			return $token->opener->tag ? "</{$token->opener->tag}>" : '';
		case 'literal':
			return ds_elements_literal( $token->text );
		default:
			// In a flowchart, `a[video]` is a node.
			return $in_diagram ? preg_replace( '~(?<=[\w(\[])\[(?!/)~', '&#x5B;', $token->text ) : $token->text;
	}
}

/**
 * Replaces our shortcodes with tags. A pair can start in one paragraph and end in another, but an element cannot. So paragraphs
 * end before a diagram and resume after it, and those inside it become lines.
 */
function ds_elements_expand( $content ) {
	if ( ! is_string( $content ) || ! str_contains( $content, '[ds' ) ) {
		return $content;
	}
	$tokens = ds_elements_tokens( $content );
	ds_elements_unescape( $tokens );
	ds_elements_pair( $tokens );
	$is_excerpt = doing_filter( 'get_the_excerpt' );
	$html       = '';
	$paragraph  = '';
	$in_steps   = false;
	// The outermost open element other than `<ds-steps>`, which holds prose.
	$outer = null;
	foreach ( $tokens as $at => $token ) {
		$text   = ds_elements_write( $token, $outer && ds_elements_is_diagram( $outer->tag ) );
		$opener = $token->opener ?? $token;
		if ( 'opener' === $opener->type && $opener->tag && ( ! $outer || $outer === $opener ) ) {
			$is_apart = $paragraph && ( ds_elements_is_block( $opener->tag ) || ( $in_steps && 'ds-value' !== $opener->tag ) );
			$text     = ( $is_apart && ! $outer ? '</p>' : '' ) . $text;
			if ( 'ds-steps' === $opener->tag ) {
				$in_steps = isset( $token->closer );
			} else {
				$outer = isset( $token->closer ) ? $token : null;
			}
			$text .= $is_apart && ! $outer ? $paragraph : '';
		} elseif ( ( $paragraph && '</p>' === $text ) || preg_match( '~^' . DS_ELEMENTS_PARAGRAPH . '~', $text ) ) {
			$paragraph = '</p>' === $text ? '' : $text;
			$text      = $outer ? "\n" : $text;
		} elseif ( ( $outer || $in_steps ) && '<br />' === $text && str_starts_with( $tokens[ $at + 1 ]->text, "\n" ) ) {
			// The Shortcode block adds this to every line.
			$text = '';
		}
		$html .= $outer && $is_excerpt ? ' ' : $text;
	}
	$empty = DS_ELEMENTS_PARAGRAPH . '(?:\s|<br\s*/?>)*+</p>';
	$ours  = '</?(?:' . implode( '|', array_keys( ds_elements_tags() ) ) . ')\b[^<>]*+>';
	return preg_replace( "~$empty(?=$ours)|$ours\\K$empty~", '', $html ) ?? $html;
}

/** Templates and other plugins call `do_shortcode()` without the content filters. This pairs again whatever it has matched. */
function ds_elements_shortcode( $output, $name, $attributes, $found ) {
	if ( false !== $output || ! ds_elements_is_shortcode( $name ) ) {
		return $output;
	}
	$html = ds_elements_enqueue_protocols( ds_elements_expand( $found[0] ) );
	return $html === $found[0] ? $html : ds_elements_do_shortcode( $html );
}
add_filter( 'pre_do_shortcode_tag', 'ds_elements_shortcode', 10, 4 );

/** For an excerpt, WordPress would strip the wrong pairs. The content filters run next, and leave the diagrams out. */
function ds_elements_keep_for_excerpt( $names ) {
	return doing_filter( 'get_the_excerpt' ) ? array_filter( $names, fn( $name ) => ! ds_elements_is_shortcode( $name ) ) : $names;
}
add_filter( 'strip_shortcodes_tagnames', 'ds_elements_keep_for_excerpt' );
