var _r,je,Ji,op,Kn,zi,Qi,Ki,Al,mr,Ns,Yi,ql,Ll,Fl,sp,$r={},gr=[],rp=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,wr=Array.isArray;function En(e,t){for(var n in t)e[n]=t[n];return e}
function Dl(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Il(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
_r.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return pr(e,a,o,s,null)}function pr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Ji,__i:-1,__u:0};return s==null&&je.vnode!=null&&je.vnode(r),r}function yr(e){return e.children}function hr(e,t){this.props=e,this.context=t}function bo(e,t){if(t==null)return e.__?bo(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?bo(e):null}function lp(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=En({},t);r.__v=t.__v+1,je.vnode&&je.vnode(r),jl(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??bo(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,nc(o,r,s),t.__e=t.__=null,r.__e!=n&&Zi(r)}}function Zi(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Zi(e)}function Vi(e){(!e.__d&&(e.__d=!0)&&Kn.push(e)&&!br.__r++||zi!=je.debounceRendering)&&((zi=je.debounceRendering)||Qi)(br)}function br(){
try{for(var e,t=1;Kn.length;)Kn.length>t&&Kn.sort(Ki),e=Kn.shift(),t=Kn.length,lp(e)}finally{Kn.length=br.__r=0}}function Xi(e,t,n,o,s,r,a,i,u,f,p){var h,m,_,y,v,M,R=o&&o.__k||gr,k=t.length;for(u=ap(n,
t,R,u,k),h=0;h<k;h++)(_=n.__k[h])!=null&&(m=_.__i!=-1&&R[_.__i]||$r,_.__i=h,M=jl(e,_,m,s,r,a,i,u,f,p),y=_.__e,_.ref&&m.ref!=_.ref&&(m.ref&&Wl(m.ref,null,_),p.push(_.ref,_.__c||y,_)),v==null&&y!=null&&
(v=y),4&_.__u?(u=ec(_,u,e),m.__e&&(m.__e=null)):typeof _.type=="function"&&M!==void 0?u=M:y&&(u=y.nextSibling),_.__u&=-7);return n.__e=v,u}function ap(e,t,n,o,s){var r,a,i,u,f,p=n.length,h=p,m=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=pr(null,a,null,null,
null):wr(a)?a=e.__k[r]=pr(yr,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=pr(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,u=r+m,a.__=e,a.__b=e.__b+1,i=null,(f=a.__i=
ip(a,n,u,h))!=-1&&(h--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>p?m--:s<p&&m++),typeof a.type!="function"&&(a.__u|=4)):f!=u&&(f==u-1?m--:f==u+1?m++:(f>u?m--:m++,a.__u|=4))):e.__k[r]=null;
if(h)for(r=0;r<p;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=bo(i)),sc(i,i));return o}function ec(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
ec(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=bo(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function ip(e,t,n,o){var s,r,a,i=e.key,u=e.type,f=t[n],p=f!=null&&(2&f.__u)==0;if(f===null&&i==null||p&&i==f.key&&u==f.type)return n;if(o>(p?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[a=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&u==f.type)return a}return-1}function Ui(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||rp.test(t)?n:n+"px"}function dr(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Ui(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Ui(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(Yi,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[Ns]=o[Ns]:(n[Ns]=ql,e.addEventListener(t,r?Fl:
Ll,r)):e.removeEventListener(t,r?Fl:Ll,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Gi(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[mr]==null)t[mr]=ql++;else if(t[mr]<n[Ns])return;return n(je.event?je.event(t):t)}}}function jl(e,t,n,o,s,r,a,i,u,f){
var p,h,m,_,y,v,M,R,k,P,O,G,A,oe,Y,re,Q=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(u=!!(32&n.__u),r=[i=t.__e=n.__e]),(p=je.__b)&&p(t);e:if(typeof Q=="function"){h=a.length;try{if(k=t.props,
P=Q.prototype&&Q.prototype.render,O=(p=Q.contextType)&&o[p.__c],G=p?O?O.props.value:p.__:o,n.__c?R=(m=t.__c=n.__c).__=m.__E:(P?t.__c=m=new Q(k,G):(t.__c=m=new hr(k,G),m.constructor=Q,m.render=up),O&&O.
sub(m),m.state||(m.state={}),m.__n=o,_=m.__d=!0,m.__h=[],m._sb=[]),P&&m.__s==null&&(m.__s=m.state),P&&Q.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=En({},m.__s)),En(m.__s,Q.getDerivedStateFromProps(
k,m.__s))),y=m.props,v=m.state,m.__v=t,_)P&&Q.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),P&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(P&&
Q.getDerivedStateFromProps==null&&k!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(k,G),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(k,m.__s,G)===!1){
t.__v!=n.__v&&(m.props=k,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(N){N&&(N.__=t)}),gr.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&a.push(m),i=bo(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(k,m.__s,G),P&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,v,M)})}if(m.context=G,m.props=k,m.__P=e,m.__e=!1,A=je.__r,oe=0,P)m.state=m.__s,m.__d=
!1,A&&A(t),p=m.render(m.props,m.state,m.context),gr.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,A&&A(t),p=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++oe<25);m.state=m.__s,m.
getChildContext!=null&&(o=En(En({},o),m.getChildContext())),P&&!_&&m.getSnapshotBeforeUpdate!=null&&(M=m.getSnapshotBeforeUpdate(y,v)),Y=p!=null&&p.type===yr&&p.key==null?oc(p.props.children):p,i=Xi(e,
wr(Y)?Y:[Y],t,n,o,s,r,a,i,u,f),m.base=t.__e,t.__u&=-161,m.__h.length&&a.push(m),R&&(m.__E=m.__=null)}catch(N){if(a.length=h,t.__v=null,u||r!=null){if(N.then){for(t.__u|=u?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(re=r.length;re--;)Dl(r[re])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),N.then||tc(t),je.__e(N,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=cp(n.__e,t,n,o,s,r,a,u,f);return(p=je.diffed)&&p(t),128&t.__u?void 0:i}function tc(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(tc))}function nc(e,t,n){for(var o=0;o<
n.length;o++)Wl(n[o],n[++o],n[++o]);je.__c&&je.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){je.__e(r,s.__v)}})}function oc(e){return typeof e!="object"||e==
null||e.__b>0?e:wr(e)?e.map(oc):e.constructor!==void 0?null:En({},e)}function cp(e,t,n,o,s,r,a,i,u){var f,p,h,m,_,y,v,M=n.props||$r,R=t.props,k=t.type;if(k=="svg"?s="http://www.w3.org/2000/svg":k=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((_=r[f])&&"setAttribute"in _==!!k&&(k?_.localName==k:_.nodeType==3)){e=_,r[f]=null;break}}
if(e==null){if(k==null)return document.createTextNode(R);e=document.createElementNS(s,k,R.is&&R),i&&(je.__m&&je.__m(t,r),i=!1),r=null}if(k==null)M===R||i&&e.data==R||(e.data=R);else{if(r=k=="textarea"&&
R.defaultValue!=null?null:r&&_r.call(e.childNodes),!i&&r!=null)for(M={},f=0;f<e.attributes.length;f++)M[(_=e.attributes[f]).name]=_.value;for(f in M)_=M[f],f=="dangerouslySetInnerHTML"?h=_:f=="childre\
n"||f in R||f=="value"&&"defaultValue"in R||f=="checked"&&"defaultChecked"in R||dr(e,f,null,_,s);for(f in R)_=R[f],f=="children"?m=_:f=="dangerouslySetInnerHTML"?p=_:f=="value"?y=_:f=="checked"?v=_:i&&
typeof _!="function"||M[f]===_||dr(e,f,_,M[f],s);if(p)i||h&&(p.__html==h.__html||p.__html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[];else if(h&&(e.innerHTML=""),Xi(t.type=="template"?e.content:e,wr(
m)?m:[m],t,n,o,k=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&bo(n,0),i,u),r!=null)for(f=r.length;f--;)Dl(r[f]);i&&k!="textarea"||(f="value",k=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||k=="progress"&&!y||k=="option"&&y!=M[f])&&dr(e,f,y,M[f],s),f="checked",v!=null&&v!=e[f]&&dr(e,f,v,M[f],s))}return e}function Wl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){je.__e(s,n)}}function sc(e,t,n){var o,s;if(je.unmount&&je.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Wl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){je.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&sc(o[s],t,n||typeof e.type!="function");n||
Dl(e.__e),e.__c=e.__=e.__e=void 0}function up(e,t,n){return this.constructor(e,n)}function rc(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),je.__&&je.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],jl(t,e=(!o&&n||t).__k=Il(yr,null,[e]),s||$r,$r,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?_r.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),nc(r,e,a),e.props.
children=null}_r=gr.slice,je={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},Ji=0,op=function(e){return e!=null&&e.constructor===void 0},hr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=En({},this.state),typeof e=="function"&&(e=e(En({},n),this.props)),e&&En(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Vi(this))},hr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Vi(this))},hr.prototype.render=yr,Kn=[],Qi=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Ki=function(e,t){return e.__v.
__b-t.__v.__b},br.__r=0,Al=Math.random().toString(8),mr="__d"+Al,Ns="__a"+Al,Yi=/(PointerCapture)$|Capture$/i,ql=0,Ll=Gi(!1),Fl=Gi(!0),sp=0;var _o,Ye,Bl,lc,kr=0,pc=[],at=je,ac=at.__b,ic=at.__r,cc=at.diffed,uc=at.__c,fc=at.unmount,dc=at.__;function Rs(e,t){at.__h&&at.__h(Ye,e,kr||t),kr=0;var n=Ye.__H||(Ye.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function B(e){return kr=1,fp($c,e)}function fp(e,t,n){var o=Rs(_o++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):$c(void 0,t),function(i){var u=o.__N?o.__N[0]:o.__[0],f=o.t(u,i);u!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Ye,!Ye.__f)){var s=function(i,u,f){if(!o.__c.__H)return!0;var p=!1,h=o.__c.props!==i;if(o.__c.__H.__.some(function(_){if(_.__N){p=!0;var y=_.__[0];_.__=
_.__N,_.__N=void 0,y!==_.__[0]&&(h=!0)}}),r){var m=r.call(this,i,u,f);return p?m||h:m}return!p||h};Ye.__f=!0;var r=Ye.shouldComponentUpdate,a=Ye.componentWillUpdate;Ye.componentWillUpdate=function(i,u,f){
if(this.__e){var p=r;r=void 0,s(i,u,f),r=p}a&&a.call(this,i,u,f)},Ye.shouldComponentUpdate=s}return o.__N||o.__}function Ot(e,t){var n=Rs(_o++,3);!at.__s&&zl(n.__H,t)&&(n.__=e,n.u=t,Ye.__H.__h.push(n))}
function We(e,t){var n=Rs(_o++,4);!at.__s&&zl(n.__H,t)&&(n.__=e,n.u=t,Ye.__h.push(n))}function we(e){return kr=5,st(function(){return{current:e}},[])}function st(e,t){var n=Rs(_o++,7);return zl(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function hc(e){var t=Rs(_o++,10),n=B();return t.__=e,Ye.componentDidCatch||(Ye.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function dp(){for(var e;e=pc.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(vr),t.__h.some(Hl),t.__h=[]}catch(n){t.__h=[],at.__e(n,e.__v)}}}at.__b=function(e){Ye=null,ac&&ac(e)},at.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),dc&&dc(e,t)},at.__r=function(e){ic&&ic(e),_o=0;var t=(Ye=e.__c).__H;t&&(Bl===Ye?(t.__h=[],Ye.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(vr),t.__h.some(Hl),t.__h=[],_o=0)),Bl=Ye},at.diffed=function(e){cc&&cc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(pc.push(t)!==1&&lc===at.requestAnimationFrame||((lc=at.requestAnimationFrame)||
mp)(dp)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Bl=Ye=null},at.__c=function(e,t){t.some(function(n){try{n.__h.some(vr),n.__h=n.__h.filter(function(o){return!o.__||Hl(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],at.__e(o,n.__v)}}),uc&&uc(e,t)},at.unmount=function(e){fc&&fc(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{vr(o)}catch(s){t=s}}),n.__H=void 0,t&&
at.__e(t,n.__v))};var mc=typeof requestAnimationFrame=="function";function mp(e){var t,n=function(){clearTimeout(o),mc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);mc&&(t=requestAnimationFrame(
n))}function vr(e){var t=Ye,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Ye=t}function Hl(e){var t=Ye;e.__c=e.__(),Ye=t}function zl(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function $c(e,t){return typeof t=="function"?t(e):t}var bc=new URL("../../api/v1/",import.meta.url),Vl=`pogod ${bc.pathname}`,pp=1e4,wo=new EventTarget,Ve={name:"",role:"",session:!1,tokens:!1},Nn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function it(e){return e instanceof Nn?e:new Nn(0,String(e))}function Sr(){return Ve.role==="read"||et()}function et(){return Ve.role==="operate"||Ve.role==="admin"}function fe(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ae(...e){return e.map(encodeURIComponent).join(
"/")}function Sn(e,t){let n=AbortSignal.timeout(pp);return Ul("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function xe(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await Ul(
e,t,o)}catch(s){if(it(s).status!==419)throw s;return await Ql(),Ul(e,t,o)}}function ts(){wo.dispatchEvent(new Event("change"))}async function Ul(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Nn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Gl();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?hp(o):(o.set("Content-Type","application/jso\
n"),Ve.csrf_token&&o.set("X-CSRF-TOKEN",Ve.csrf_token));let r;try{r=await fetch(new URL(t,bc),{...n,method:e,headers:o})}catch{let u=e==="GET"?"":" The change may have been made: look before you try a\
gain.";throw new Nn(0,`The node does not answer.${u}`)}let a=await r.json().catch(()=>{});if(r.ok&&(a!==void 0||r.status===204))return a;[401,403].includes(r.status)&&t!=="session"&&wo.dispatchEvent(new Event(
"refused"));let i=a?.detail??a?.message??`The answer (${r.status}) is not one of pogod's.`;throw new Nn(r.status,i,a?.count)}function hp(e){let t=`${gc(16)}-${gc(8)}`;e.set("traceparent",`00-${t}-00`),
e.set("sentry-trace",`${t}-0`)}function gc(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var xr="";function Gl(){try{return localStorage.getItem(
Vl)??xr}catch{return xr}}function Jl(e){xr="";try{e?localStorage.setItem(Vl,e):localStorage.removeItem(Vl)}catch{xr=e}}async function Ql(){let e=Gl();try{Ve=await Sn("session")}catch(t){if(it(t).status!==
401||!e)throw t;Gl()===e&&Jl(""),Ve=await Sn("session")}return Ve}async function _c(e){let t=await xe("POST","session",e);Jl(t.secret)}async function wc(){try{await xe("DELETE","session")}finally{Jl("")}}function T(e,t={}){return fe(`#/${e}`,t)}function mt({queue:e,id:t}){return T("job",{queue:e,id:t})}function Kl(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function Se(e){let{view:t,params:n}=Kl();return T(t,{...n,...e})}function Yn(e){location.hash=e}function yo(e){location.replace(e)}function yc(){let[e,t]=B(Kl);return Ot(
()=>{let n=()=>t(Kl());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function As(e){let t;return()=>t??=e()}var $p=As(()=>new Intl.NumberFormat("en")),gp=As(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),vc=As(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),bp=As(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),_p=As(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),de="\u2013",C=e=>$p().format(e),Rn=e=>gp().format(e);function Ze(e){return e===null?de:e>0&&e<.01?"<0.01":e>=100?C(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function U(e,t,n=`${t}s`){return`${C(e)} ${e===1?t:n}`}function Gt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${Ze(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function vo(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function _e(e){return e===null?de:e<.001?"<1 ms":e<.9995?`${Ze(Math.round(e*1e4)/10)} ms`:e<59.95?`${Ze(Math.round(e*10)/
10)} s`:Ue(Math.round(e))}function Ue(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Yl=0;function kc(e){let t=Date.parse(e)-Date.now();Math.abs(t-Yl)>3e3&&(Yl=t)}var Lt=()=>(Date.now()+Yl)/1e3,W=e=>Date.parse(e)/
1e3,pt=e=>Ue(Lt()-W(e));function An(e){let t=Lt()-W(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Ue(t).split(" ",2).join(" ")} ago`:`in ${Ue(t>-60?-t:Math.floor(-t/60)*60)}`}var Tr=()=>vc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Ne=e=>vc().format(e*1e3),Ls=e=>bp().format(e*1e3),xc=e=>_p().format(e*1e3);function $e(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function pn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function Sc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var Ln={ready:"Ready",delayed:"Delayed",reserved:"Reserved",failed:"Failed",completed:"Completed"};var wp=1e4,yp=350,Zl=!1,Xl=0,Fs=()=>history.state??{};function Mr(e){history.replaceState({...Fs(),...e},"")}function Tc(e,t){let n=we(null),o=we(t);return We(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Fs().top===void 0?void 0:vp(Fs())),[e]),n}function vp({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,wp);function r(){Zl=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let u=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);u?.focus({preventScroll:!0}),scrollY>=e-1&&(u||!t)&&r()}Zl=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function kp({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Mr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function xp(){clearTimeout(Xl),Zl||(Xl=setTimeout(()=>Mr({top:scrollY,link:void 0}),
yp))}history.scrollRestoration="manual";addEventListener("click",kp);addEventListener("scroll",xp,{passive:!0});addEventListener("popstate",()=>clearTimeout(Xl));var ye=2e3,Te=5e3,rt=15e3;function ea(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:u}=n=new AbortController;(i||!document.hidden)&&await e(u,i),u.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return wo.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),wo.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var Sp=0;function ta(e){We(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Sp+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function j(e,t){let[n,o]=B({});return ta(e!==""&&n.path!==e),We(()=>{if(e)return ea(async s=>{try{let r=await Sn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=it(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function Mc(){let[,e]=B(0);We(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function ns(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Pc=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,Pc(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},Oc=new Map;function Cc(e){var t=Oc.get(this);return t||(t=new Map,Oc.set(this,t)),
(t=Pc(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",u=[0],f=function(m){r===1&&(m||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?u.push(0,m,a):r===3&&(m||a)?(u.push(3,m,a),r=2):r===2&&a===
"..."&&m?u.push(4,m,0):r===2&&a&&!m?u.push(5,0,!0,a):r>=5&&((a||!m&&r===5)&&(u.push(r,0,a,s),r=6),m&&(u.push(r,m,0,s),r=6)),a=""},p=0;p<n.length;p++){p&&(r===1&&f(),f(p));for(var h=0;h<n[p].length;h++)
o=n[p][h],r===1?o==="<"?(f(),u=[u],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[p][h+1]===
">")?(f(),r===3&&(u=u[0]),r=u,(u=u[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,u=u[0])}return f(),u})(e)),t),arguments,[])).length>1?t:t[0]}var l=Cc.bind(Il);var Tp={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function jt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Tp[e]} /></svg>`}var Or=()=>{},Ec=()=>{};function ko(e){Ec({content:e})}function na(e){Or(e)}function Nc(){let[e,t]=B(void 0),[n,o]=B(void 0),s=we(null);[Or,Ec]=[t,o],Ot(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return We(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${jt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${jt} name="close" />
				</button>
			</div>`}
		</div>`}function lt({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=B(!1);if(!et())return null;async function u(){if(!a){i(!0);try{Or(await n())}catch(p){Or({text:$e(it(p).message),bad:!0})}i(
!1),ts()}}let f=p=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${p}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(p(),u())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>ko(f):u}>
		${r??e}
	</button>`}function qs({kind:e,name:t,paused:n,style:o}){return l`<${lt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await xe("POST",ae(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function ce({title:e,above:t,badge:n,children:o}){return Ot(()=>{document.title=`${e} \xB7 ${Ve.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function q({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Me({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function me({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function ne({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function X({
tone:e,children:t}){return l`<div class="callout ${e}"><${jt} name=${e} /><div>${t}</div></div>`}function se({of:e}){return e.problem?l`<${X} tone="bad">${$e(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function pe({at:e}){return e?l`<time datetime=${e} title=${Ne(W(e))}>${An(e)}</time>`:de}function Pt({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Rc({tags:e}){return e.map(t=>l`<a class="tag" href=${T("jobs",{tag:t})}>${t}</a>`)}function Fn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${C(e)} ${n}">${C(e)}</a>`}function Jt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function xo({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Zn({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${Se({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function kt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=B(o),a=we(0);Ot(()=>r(u=>u.trim()===o?u:o),[o]),Ot(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:u}}){
r(u),clearTimeout(a.current),a.current=setTimeout(()=>yo(Se({[t]:u.trim(),[n]:""})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}function os(e,t=""){
return e.toLowerCase().includes(t.toLowerCase())}function So(e){try{return e(localStorage)??null}catch{return null}}var sa=new URL("icon.svg",import.meta.url).href;function Ac({entry:e,overview:t,away:n,onSignOut:o}){let s=we(null);We(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["\
batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],
{application:i}=Ve,u=a.filter(([h])=>h!=="batches"||Ve.batches),f=Ve.name==="anyone"?t?.node.mode:Ve.name,p=()=>wc().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${T("")}>
			<img src=${sa} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${u.map(([h,m,_,y])=>l`<li>
				<a href=${T(h)} aria-current=${h===e?"page":void 0}>
					<${jt} name=${h||"overview"} />
					${m}
					${!!_&&l`<span class="wrong">${Rn(_)}<span class="unseen"> ${y}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${Ve.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Ve.session&&l`<button class="link" onClick=${p}>Sign out</button>`}
			<${Mp} />
		</div>
	</nav>`}var oa="pogod theme",ra=matchMedia("(prefers-color-scheme: dark)");function Lc(e){document.documentElement.dataset.theme=e??(ra.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var Fc=()=>Lc(
So(e=>e.getItem(oa)));ra.addEventListener("change",Fc);Fc();function Mp(){let[,e]=B(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===ra.matches;So(s=>o?
s.removeItem(oa):s.setItem(oa,t)),Lc(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${jt} name="theme" />
	</button>`}function Re({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(h=>h!==!1),a=we(null),i=we(new Map),u=h=>i.current.get(o(h))??i.current.size,f=ns(a.current)?[...n].sort((h,m)=>u(h)-u(m)):n;i.current=
new Map(f.map((h,m)=>[o(h),m]));let p=r.map(h=>l`
		<th scope="col" class=${h.style} aria-sort=${h.order&&h.order===s?"descending":void 0}>
			${h.order?l`<a href=${Se({order:h.order})}>${h.title}</a>`:l`<span>${h.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${p}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map(h=>l`<tr key=${o(h)}>
				${r.map(m=>l`<td class=${m.style}>${m.cell(h)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var tt=50;function sn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function rn({from:e,total:t,param:n="from"}){if(t<=tt&&e===0)return null;let o=Math.min(e+tt,t);return l`<footer>
		<span>${C(Math.min(e+1,o))} to ${C(o)} of ${C(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${Se({[n]:Math.max(e-tt,0)||""})}>Previous</a>
			`}
			${o<t&&l`<a class="button" href=${Se({[n]:o})}>Next</a>`}
		</div>
	</footer>`}function qc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Op({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await xe("POST",ae("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${lt} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function Dc({params:e}){let t=j(Ve.batches?fe("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${T("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${me} tone=${qc(a)[1]}>${qc(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${C(a.total-a.pending)}\
 of ${C(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${Fn} n=${a.failed} tone="bad" label="failed"
				href=${T("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${pe} at=${a.created_at} />`},et()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${Op} batch=${a} />`}];
if(!Ve.batches)return l`<${ce} title="Batches" />
			<${q}>
				<${ne} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${ce} title="Batches"><${kt} label="Find a batch" value=${e.match} /><//>
		<${q}>
			${!n&&l`<${se} of=${t} />`}
			${n?.length===0&&l`<${ne} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${Re} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${Se({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${Se({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Pp=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${de}</span>`:
C(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>C(e)}];function Ic({params:e}){let t=j("apps",Te),n=t.data?.apps??[],o=n.find(({id:p})=>p===e.app)??n.at(0),s=j(o?fe(ae("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},u=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${q} title=${o.id} aside="${U(o.connections,"connection")} · ${U(o.channels,"channel")}">
			${!r&&l`<${se} of=${s} />`}
			${r?.length===0&&l`<${ne} title=${u}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${Re} label="Channels" columns=${Pp} rows=${r}
					id=${p=>p.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${C(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${ce} title="Channels">
			${o&&l`<${kt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${Zn} label="App" param="app" value=${o?.id} options=${n.map(({id:p})=>[p,p])} />
			`}
		<//>
		${!t.data&&l`<${se} of=${t} />`}
		${t.data&&!o&&l`<${q}>
			<${ne} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${X} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${f}`}var To=e=>e.name||e.id;function ss(){let{data:e}=j("nodes",rt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function jc(){let e=j("nodes",ye),t=e.data?.nodes;return l`<${ce} title="Cluster" />
		${t?l`
			<${Cp} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${Np} key=${n.id} node=${n} />`)}</div>
		`:l`<${se} of=${e} />`}`}function Cp({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(To),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${X} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${X} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${U(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${X} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var la=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function Ep(e){return e===null?de:la(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${_e(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Np({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${me} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${pe} at=${e.
last_heard_at} />`],["Lag",e.lag?U(e.lag,"entry","entries"):"none"],["Clock",n&&Ep(e.clock_offset_ms)],["Round trip",n&&!e.self&&_e(e.round_trip_ms/1e3)],["Free disk",r&&la(r.low_space,Gt(r.disk_free_bytes))],
["Data and log",r&&`${Gt(r.file_bytes)} and ${Gt(r.log_bytes)}`],["A sync takes",r&&la(r.slow,r.sync_median_ms?_e(r.sync_median_ms/1e3):de)],["WebSockets",t?.hub&&C(t.hub.connections)],["Up for",t&&pt(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${q} title=${l`${To(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${X} tone="warn">${$e(i)}<//>`)}
		${n&&e.error&&l`<${X} tone="warn">${$e(e.error)}<//>`}
		<${Jt} rows=${a} />
	<//>`}var Wc=e=>Bc(e,{lenient:!1}),ia=e=>Bc(e,{lenient:!0});function Bc(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new aa(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var Rp=new TextDecoder("utf-8",{ignoreBOM:!0}),aa=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Rp.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Hc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Ap=new RegExp(Hc,
"i"),Lp=new RegExp(`(?:${Hc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Cr="\u2022\u2022\u2022\u2022\u2022\u2022",Is=e=>Ap.test(e);function Er(e){
let t=Lp.exec(e);return t?e.slice(0,t.index+t[0].length)+Cr:e}function Xn(e){return zc(e)??Wc(e)??{kind:"string",text:e}}function Nr(e){return zc(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var Rr=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Pr(e){return e.kind==="string"?Xn(e.text):e}function zc(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function qn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var Vc=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Uc({payload:e,attempts:t,max_attempts:n=0}){let o=Vc.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var ca=e=>Vc.test(e);function rs(e){
if(!e.members)return Er(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Gc(t,0).slice(0,200)}function Gc(e,t){return e.slice(0,8).map(([o,s])=>Is(o)?`${o}: ${Cr}`:
/^\d+$/.test(o)?Ds(Pr(s),t):`${o}: ${Ds(Pr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Ds(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Er(e.text.slice(0,400)).slice(
0,80);let[o,s]=[qn(e,"class"),qn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Ds(s,t)}`;if(e.text)return n(e.text);let r=t<2?Gc(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}function Jc(e){let t=Uc(e),n=t&&!ca(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Ar(e){let{spent:t,most:n,uncounted:o}=Jc(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function Qc(e){let{spent:t,most:n,uncounted:o}=Jc(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function Kc({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return ca(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function Yc({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function Zc({ended_at:e},t){return t.findLast(n=>n.kind==="step"&&!!n.ended_at&&W(n.ended_at)<=W(e))}var Fp=10*365*86400;function Lr({awaits:e,due_at:t,pushed_at:n}){return e?.kind==="signal"&&!!t&&W(t)-W(n)>=Fp}function ua(e){return e.filter(t=>t.ended_at&&(t.kind!=="signal"||t.timed_out))}function Xc(e){
let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${C(e.length-5)} more`),new Intl.ListFormat("en-GB").format(n)}var js=e=>e.ended_at??e.started_at??"";function eu(e,t){
let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>W(js(s))-W(js(r)))){let s=W(js(o)),r=t.findIndex(a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}function Wt({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Ne(W(t))} · <${pe} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Fr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${mt(e)}>${n?l`<${Pt} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${T(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function qr(e){let{data:t}=j(e?"jobs?state=reserved&limit=100":"",ye);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function eo({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${Ze(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${vo(a)}</b> · ${Ze(n)} of ${Ze(o)}${r}</p>
	</div>`}var ls=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],as=(e="")=>e.startsWith("offer/"),Ws="A remote worker hears of it only at its next touch or step, and may finish its job first.";function Dr({job:{queue:e,
id:t},worker:n,inRow:o}){let s=async()=>(await xe("POST",ae("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. A worker that still lives is not stopped, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${lt} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,r,"Cancel"]} />`}var tu=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Bs=e=>tu.get(e)?.label??e,Ir=e=>/concurrency|rate/.test(e)?`${Bs(e)} limit`:Bs(e),to=e=>tu.get(e)?.cause??(e||
"a free process");function no({label:e,of:t,style:n,...o}){return et()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>ko(r=>l`<${qp} ...${o} close=${r} />`)}>${e}</button>`:null}function qp({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=B(!1),[i,u]=B("");async function f(p){if(p.preventDefault(),r)return;let h=p.target,m=Object.fromEntries([...new FormData(h)].map(([_,y])=>[_,String(y).trim()]));a(!0);try{
let _=await n(m);na(typeof _=="string"?{text:_}:_),h.isConnected&&s()}catch(_){let y=$e(it(_).message);h.isConnected?u(y):na({text:y,bad:!0})}a(!1),ts()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${X} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Dn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var Dp=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Hs(){let[e,t]=B("900");return l`<${Dn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Dp.map(o=>l`<option value=${o}>${Ue(o)}</option>`)}
		</select>
	<//>`}function nu({state:e,stopping:t,step_count:n}){return n!==void 0&&e!=="completed"&&!t}function fa({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?n.name:"";async function a({name:i,
value:u}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,p=await xe("POST",ae("queues",t,"signals"),Ip(e,f,u));return p.duplicate?`The job has the signal \u201C${f}\u201D already, and keeps its first value.`:
p.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${no} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Dn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Dn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Ip(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Nn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function da({steps:e,step_count:t=0}){return(e?ua(e).length:t)>0}function ou({job:{id:e,steps:t},retry:n,style:o}){let s=t?l`<bdi>${Xc(ua(t))}</bdi>`:"all that it has fini\
shed";return l`<${no} label="Retry…" of="job ${e}" style=${o} title="Retry job ${e}?" verb="Retry"
			act=${r=>n(r.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">It skips ${s}. The step that failed runs again, and then the rest.</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${s}. Jobs that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function su({kind:e,name:t}){return e==="sleep"?["End the sleep now?",`The sleep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times\
 out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var jp={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function jr({job:{state:e,stopping:t,stopped:n,worker:o}}){return t||n?l`<${me} tone="warn">${n?"Stopped":"Stopping"}<//>`:
as(o)?l`<${me} tone="calm">Offered<//>`:l`<${me} tone=${jp[e]}>${Ln[e]}<//>`}function ru({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(mt(await xe("POST",ae("queues",o,"jobs",n,"rerun")))),
{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time. It also counts again\
 for a batch or a chain.",i=da(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${lt} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,a+i,"Cancel"]} />`}
function Wr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,u=r==="reserved"&&ls(e.worker),f=async(O="retry")=>{let G=await xe("POST",ae("queues",s,"failed",o,O));return n?.(
mt(G)),{text:"Retried as a new job.",href:n?void 0:mt(G)}},p=async()=>(await xe("POST",ae("queues",s,"jobs",o,"run")),{text:"The job is ready, and runs when a process is free."}),h=async()=>(await xe(
"DELETE",ae("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${u?` ${Ws}`:""}`}:(n?.(),{text:"Deleted the job."}),m=t?`job ${o}`:void 0,_=t?"small":"primary",y=r===
"reserved"?"Stop":"Delete",v=u?`It is not tried again. ${Ws}`:"It is interrupted, and not tried again.",M=r==="reserved"?v:"This cannot be undone.",R=da(e)?l`<${ou} job=${e} style=${_} retry=${f} />`:
l`<${lt} verb="Retry" of=${m} style=${_} act=${f} />`,k=i?.kind==="signal",P=r==="delayed"&&!(k&&t);return l`${r==="failed"&&R}
		${k&&l`<${fa} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${_} />`}
		${P&&l`<${lt} verb="Run now" of=${m} style=${k?"":_} act=${p}
			ask=${i?su(i):void 0} />`}
		${!k&&!t&&nu(e)&&l`<${fa} job=${e} label="Send a signal…" />`}
		${u&&!t&&l`<${Dr} job=${e} worker=${u} />`}
		${r!=="completed"&&!a&&l`
			<${lt} verb=${y} of=${m} style=${t?"plain":""} act=${h}
					ask=${[`${y} job ${o}?`,M]}>
				${t?l`<${jt} name="delete" />`:void 0}
			<//>
		`}`}var Wp=262144,lu=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,Bp=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${lu}`),Hp=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${lu}`),
zp=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),Vp=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,Up=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,Gp=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function ha(e){let t=e.slice(0,Wp),n=Bp.exec(t)?.[1];if(n)return Kp(ma(n));let[,o,s=""]=Hp.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return Qp(ma(s));let r=qn(ia(ma(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:eh(qn(r,"message")??r)}function au(e,t=[]){let n=ha(e);return n?.heading?rs($a(Jp(n.heading,t))):n?rs(n):e.startsWith('{"messenger":1,')?"":rs(Xn(e))}var iu=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||cu(n));function Jp(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var Qp=e=>Up.test(
e)?{...Xn(e),heading:[]}:Xn(e),ma=e=>qn(Xn(`["${e}"]`),"0")?.text??"",$a=e=>({kind:"object",text:"",members:e}),pa=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function Kp(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=ia(e);if(!t?.members)return;let n=Xp(t),o=$a(n.map(([s,r])=>[s,Yp(r)]));return Vp.test(t.text)?{...o,
heading:iu(n)}:o}var cu=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),Yp=e=>cu(e)?{kind:"literal",text:Ds(e)}:e,Zp=([e,{text:t}])=>zp.test(e)||e==="job"&&t==="null";function Xp(e){let{
text:t,members:n=[]}=e,o=s=>pa(qn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?pa(s[0][1].members):s}}return n.filter(s=>!Zp(s))}function eh(e){let n=(qn(uu(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:fu(i).join(", ")}]),o=Gp.get(e.
text),s=o?pa(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=iu(n).filter(([,{text:a}])=>a);return{...$a([...n,...s.filter(([a])=>a)]),heading:r}}function uu(e){let t=qn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&uu(n[1])}function fu({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:fu(n))}var du=100,th=600;function Mo({value:e,depth:t=0}){let[n,o]=B(du),{members:s}=e;if(!s)return l`<${mu} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*du);return l`<ul>
		${s.slice(0,n).map(([u,f])=>l`
			<${nh} name=${u} value=${f} depth=${t} open=${r&&u!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${C(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function nh({name:e,value:t,depth:n,open:o}){let s=st(()=>Pr(t),[t]),[r,a]=B(o&&(n<2||(s.members?.length??0)<=8)),[i,u]=B(!1),f=l`<bdi class="name">${e}</bdi>`;if(Is(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Cr} <button class="link" aria-label="Show ${e}" onClick=${()=>u(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${mu} value=${s} revealed=${i} /></li>`;let p=U(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${m=>a(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||p}</span></summary>
			${r&&l`<${Mo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function mu({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=B(!1),r=t.slice(0,th),a=o?t:n?r:Er(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}function pu({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=B(!1),[r,a]=B(!1),i=st(()=>ha(e),[e]),u=st(()=>i&&!r?i:Xn(e),[e,r]),f=l`${n<t?`the first ${Gt(n)} of ${Gt(t)}`:Gt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Own data":"Whole"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${q} title="Payload" aside=${f}>
		${n<t&&l`<${X} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${xo} label="Payload">${e}<//>`:l`<div class="tree"><${Mo} key=${r} value=${u} /></div>`}
	<//>`}function hu({text:e}){let t=st(()=>Nr(e),[e]);return l`<${q} title="Result">
		${Rr(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Mo} value=${t} /></div>`}
	<//>`}function $u({job:{queue:e,id:t,worker:n},take:o}){if(as(n))return null;let s=ae("queues",e,"jobs",t),r=!!ls(n);return l`<div class="running">
		<${ah} path="${s}/output" remote=${r} />
		${!r&&l`<${oh} path="${s}/stack" take=${o} />`}
	</div>`}function ga(){return l`<p class="muted">
		Nothing was logged. A setting brings the framework’s log here: see <code>docs/progress.md</code>.
	</p>`}function oh({path:e,take:t}){let[n,o]=B(Number(t)),[s,r]=B({request:0});Ot(()=>{if(n===0)return;let m=new AbortController;return Sn(e,m.signal).then(_=>r({request:n,stack:_}),_=>m.signal.aborted||
r({request:n,problem:it(_).message})),()=>m.abort()},[e,n]);let{stack:a,problem:i}=s,u=s.request!==n,f=i??a?.unavailable,h=l`<button class="small" aria-disabled=${u} onClick=${()=>u||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${q} title="Where it is now" aside=${h}>
		<div class="inside" aria-live="polite" aria-busy=${u}>
			${s.request===0&&l`<p class="muted">
				${u?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${X} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${sh} stack=${a} />`}
		</div>
		${a&&!f&&l`<${rh} stack=${a} />`}
	<//>`}var gu=({file:e})=>e!==""&&!e.includes("/vendor/");function sh({stack:{frames:e,at:t,approximate:n}}){let o=e.find(gu)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${pe} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function rh({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${gu(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var lh=8;function ah({path:e,remote:t}){let{data:n,problem:o}=j(e,ye),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=we(null),a=we(!0);We(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:h=0,scrollTop:m=0,clientHeight:_=0}=r.current??{};a.current=h-m-_<lh},u=!(t&&n?.running)&&n?.unavailable,f=n?u&&`No output can be shown: ${u}`:o?.message,
p=f?l`<p class="muted">${$e(f)}</p>`:n&&l`<${ga} />`;return l`<${q} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:p}
	</div><//>`}var zs=5,ih=100,ch=4096;function Vs({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function Us({awaits:{kind:e,name:t}}){return l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Vs} name=${t} />`}
function ba({job:e}){return!e.due_at||Lr(e)?"without a time-out":l`until ${Ne(W(e.due_at))} (<${pe} at=${e.due_at} />)`}function bu({steps:e}){let[t,n]=B(!1),o=a=>a.map(i=>l`<${uh} key="${i.kind} ${i.
name}" step=${i} />`),s=e.length>3*zs,r=e.slice(zs);return l`${o(e.slice(0,zs))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${U(r.length-zs,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-zs):r)}`}function uh({step:e}){let[t,n]=fh(e),o=l`<span class="muted">${t}</span> <${Vs} name=${e.name} />`;return l`<${Wt} title=${o} at=${js(e)} tone="${n} step">
		<p class="muted">${dh(e)}${e.sent_by&&l`, sent <${Fr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${mh} step=${e} text=${e.result} />`}
		${e.pushed_count>0&&l`<${ph} step=${e} />`}
	<//>`}function fh({kind:e,ended_at:t,timed_out:n}){return e==="step"?["Step","good"]:e==="sleep"?["Sleep",t?"calm":"warn"]:t&&!n?["Signal","accent"]:["No signal","warn"]}function dh({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step")return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=_e(W(n)-W(t)),a=!o||W(n)<W(o)?", ended early \
by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function mh({step:{kind:e,name:t},text:n}){let[o,s]=B(!1),r=e==="signal"?"Va\
lue":"Result",a=n.length>ch||Is(t),i=st(()=>a&&!o?void 0:Nr(n),[n,a&&!o]),u=st(()=>a||!i?.members?Gt(new Blob([n]).size):rs(i)||"empty",[n,a]);return Rr(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=ih?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Mo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${p=>s(p.currentTarget.open)}>
		<summary>${r} <bdi>${u}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Mo} value=${i} />
		</div>`}
	</details>`}function ph({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${mt(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${C(t-e.length)} more</span>`}
	</p>`}var hh=65536,$h=262144,gh=256;function _u({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>hh?t==="reserved"&&n?Te:rt*4:s.reduce((a,i)=>a+gh+(i.result?.length??0),0)<=$h?
ye:t==="ready"||t==="reserved"?Te:rt}function wu({params:{queue:e="",id:t="",stack:n}}){let[o,s]=B(ye),r=j(ae("queues",e,"jobs",t),o),a=ss(),{data:i,problem:u}=r,f=st(()=>new Blob([i?.payload??""]).size,
[i?.payload]);if(i&&_u(i)!==o&&s(_u(i)),!i||u?.status===404){let M=l`<${q}>
			<${ne} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${T("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return l`<${ce} title="Job ${t}" above=${["Jobs",T("jobs")]} />
			${u?.status===404?M:l`<${se} of=${r} />`}`}let p=T("jobs",{queue:e,state:i.state}),h=[i.stopped?`Jobs of ${e}`:`${Ln[i.state]} in ${e}`,p],m=l`<${jr} job=${i} />`,_=f>=i.payload_bytes,y=location.hash,
v=M=>{location.hash===y&&yo(M??p)};return l`<${ce} title=${i.name||`Job ${i.id}`} above=${h} badge=${m}>
			<${Wr} job=${i} onGone=${v} />
			${i.state==="completed"&&_&&l`<${ru} job=${i} onGone=${v} />`}
		<//>
		${i.id!==t&&l`<${X} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${i.id}</code>.
		<//>`}
		${i.dead_letter&&l`<${X} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${i.awaits&&l`<${X} tone="calm"><${Us} awaits=${i.awaits} /> <${ba} job=${i} />.<//>`}
		${i.progress&&l`<${q} title=${i.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${eo} of=${i.progress} running=${i.state==="reserved"} /></div>
		<//>`}
		${i.result&&l`<${hu} text=${i.result} />`}
		${i.state==="reserved"&&l`
			<${$u} key="${i.id} ${i.reserved_at}" job=${i} take=${!!n} />
		`}
		<div class="job">
			<${q} title="Time line"><${yh} job=${i} nameOf=${a} /><//>
			<div class="stack">
				<${pu} job=${i} kept=${f} />
				<${q} title="Details"><${bh} job=${i} /><//>
			</div>
		</div>`}function bh({job:e}){return l`<${Jt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&l`<a href=${T("name",{name:e.name})}><${Pt} name=${e.name} /></a>`],["Queue",l`<a href=${T("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&l`
			<a href=${T("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${Rc} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Ar(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&_e(e.timeout)],["Back-off",Kc(e).map(_e).join(", ")],["Expires",e.expires_at&&l`<${pe} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var _h=new Map([["acked",
["was acked","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["\
unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[yu,wh]=[-1/0,1/0];function yh({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,
r={nameOf:t,steps:o},a=(p,h)=>[p.id===e.original_id?yu:W(p.pushed_at),l`<${xh} key=${p.id} job=${e} of=${p} before=${h} />`],i=[..._a(e.trail_omitted,"earlier job"),...n.flatMap((p,h)=>[a(p,n[h-1]),...Sh(
p,r)]),a(e,n.at(-1)),...vh(e,r)],u=o.filter(({kind:p,name:h})=>p!==s?.kind||h!==s.name),f=eu(u,i.map(([p])=>p));return l`<ol class="timeline">
		${f.flatMap((p,h)=>[p[0]&&l`<${bu} key="${p[0].kind} ${p[0].name}" steps=${p} />`,i[h]?.[1]])}
	</ol>`}function _a(e,t){return e>0?[[yu,l`<${Wt} title="${U(e,t)}, not kept" />`]]:[]}function vh(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),a=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),u=_a(a,"earlier attempt");for(let[f,p]of n.entries()){let h=n[f-1]?.ended_at??(a?void 0:e.pushed_at),m=p===r?{...p,reason:i?e.reason:p.reason,output:e.output||p.output}:p;u.push(
[W(p.ended_at),l`
			<${ku} key="${e.id} ${f}" ...${t} open=${p===r} after=${h} attempt=${m} />
		`])}return o==="failed"&&s&&u.push([W(s),l`<${Wt} title="The job failed" at=${s} tone="bad">
			${!i&&l`<${Oo} text=${e.reason} open />`}
		<//>`]),[...u,[wh,l`<${kh} job=${e} nameOf=${t.nameOf} />`]]}function kh({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${Us} awaits=${o} /></span>`;
return l`<${Wt} title=${r} at=${s} tone="accent">
			<p class="muted"><${ba} job=${e} /></p>
		<//>`}return n==="ready"?l`<${Wt} title="Waits for ${to(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Wt} title="Due" at=${e.due_at} tone="accent" />`:as(e.worker)?l`<${Wt} title="Offered to a remote worker" tone="accent" />`:
n==="reserved"&&l`
		<${Wt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${pt(e.reserved_at??e.pushed_at)}, in ${vu(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				It times out <${pe} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function vu(e,t,n){let o=ls(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function xh({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Wt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Fr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Wt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Sh(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=_a(s,"attempt");for(let[i,u]of n.entries())a.push([W(u.ended_at),l`
			<${ku} key="${e.id} ${i}" ...${t} open=${!1} attempt=${u}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([W(e.ended_at),l`<${Wt} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${Oo} text=${o} />`}
		<//>`]),a}function ku({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?Sc(e.output):void 0,{reason:a,output:i}=r?.reason?r:e,[u,f]=_h.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],p=_e(W(e.ended_at)-W(e.started_at)),h=e.outcome==="postponed"&&", and spent no attempt",m=h?Yc(e,s):`Attempt ${e.attempt} ${u}`,_=t&&!s.some(y=>y.started_at)?W(e.started_at)-W(t):0;return l`<${Wt} title=${m} at=${s.
length?e.ended_at:e.started_at} tone=${f}>
		<p class="muted">
			${_>=1&&`began ${Ue(_)} later, `}ran ${p} in ${vu(e.worker,e.node,o)}${h}
		</p>
		${!h&&e.outcome!=="acked"&&l`<${Th} attempt=${e} steps=${s} />`}
		<${Oo} text=${a} open=${n} />
		<${Gs} text=${i} open=${n} />
		${n&&!h&&!e.output&&l`<${ga} />`}
	<//>`}function Th({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Vs} name=${e.failed_step} /> has thrown.</p>`;let n=Zc(e,t);return n&&l`<p class="muted">The last finished step was <${Vs} name=${n.
name} />.</p>`}function Oo({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return l`${n&&l`<p class="why">${n}</p>`}
		${s&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${xo} label="Stack trace">${s}<//>
		</details>`}`}function Gs({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${xo} label="Output">${n}<//>
	</details>`}function oo(e){let[t,n]=B(!1),o=j(e?fe("jobs/reasons",e):"",t?300:Te);return Ot(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function so({polled:e,filter:t,most:n=6}){let[o,s]=B(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},u=[{title:"Reason",cell:({key:p,label:h})=>l`<a class="row two-lines whole" title=${pn(h)}
					href=${T("jobs",{state:"failed",...t,reason:p})}>
				${pn(h)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:p=>l`<${pe} at=${p.newest_at} />`},{title:"Jobs",style:"number w6",cell:p=>l`<b class="bad">${C(p.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${U(r.length,"reason")}`}
	</button>`;return l`<${q} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${se} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${ne} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${Re} label="Failures by reason" columns=${u} rows=${o?r:r.slice(0,n)}
				id=${p=>p.key} />
		`}
		${i>0&&l`<footer>And ${U(i,"job")} with rarer reasons.</footer>`}
	<//>`}var Mh=["reasons","messages","names","queues"],Oh=1e3,Ph=5,xu=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function Su(e,t){for(let n of Mh){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Oh)&&o.set(s,(o.get(s)??0)+r)}}function Tu({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return pn(n)}function Mu({contents:e,total:t,ofGroup:n}){let o=a=>pn(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${wa} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${wa} title="Names" shares=${e.names} total=${t}
			show=${a=>a||"No name"} />
		<${wa} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function wa({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,Ph),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${C(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${C(r)}</b> <span>more</span></li>`}
		</ul>`}function Br(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Ou=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(W(e));function Pu(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":Ou(e)?Ne(W(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Ch=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function Cu({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Ne(W(t))}`,a=()=>ko(i=>l`<${Eh} filter=${e} close=${i} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${Br(s)} when">
			${Ch.map(([i,u])=>l`<a href=${Se({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${u}</a>`)}
		</div>
		<button class="link" onClick=${a}>Other times…</button>
		${n==="reload"&&l`<a href=${Se({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function ya(e=""){if(!Ou(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Eh({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),Yn(Se({since:a("since"),before:a("before")}))}let o=ya(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${Br(e.state)} when?</h2>
		<${Dn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${ya(e.since)} />
		<//>
		<${Dn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${ya(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Eu={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},Nu={...Object.fromEntries(Object.keys(Eu).map(e=>[e,null])),state:Object.keys(Ln),unnamed:["1","true"]};function Hr(e,t){return Object.entries(Eu).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Br(e.state)} ${o}`,value:Pu(s)};let r=Ln[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function va(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Js={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step."},Ru={...Js,effect:"Each becomes a new \
job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},Au={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay \
ends now. That ends a sleep too, and a wait for a signal times out."},zr={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},Nh={...zr,verb:"St\
op",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. ${Ws}`},Rh=new Map([["failed",[Js,zr]],["delayed",[Au,zr]],["ready",[zr]],["reserved",[Nh]]]);function Lu({filter:e,
reason:t}){return et()?Rh.get(e.state)?.map(n=>{let o=()=>ko(s=>l`
			<${Lh} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Au?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Ah(e){let t={matched:0,until:"",contents:xu(),share:0,done:0,skipped:0},[n,o]=B({phase:"counting",filter:e,...t}),s=we(!1);async function r(){let u=Object.keys(e).some(p=>p!==
"queue"&&p!=="state")?1:"",f=n;try{for(let p="",h=0;p!==null&&!s.current;){let m=await Sn(fe("jobs/count",{...f.filter,contents:u,cursor:p}));[p,h]=[m.next_cursor,h+m.scanned],m.contents&&Su(f.contents,
m.contents);let{since:_,before:y}=m;f={...f,filter:{...f.filter,..._&&{since:_},...y&&{before:y}},matched:f.matched+m.count,until:f.until||(m.until??""),share:h/(m.total||1)},o({...f,phase:p===null?"a\
sking":"counting"})}}catch(p){o({...f,phase:"asking",matched:0,problem:it(p)})}}async function a(u){let f={...n,phase:"acting"},p="";try{for(;p!==null&&!s.current;){o(f);let h={...f.filter,...u.options,
until:f.until,...p&&{cursor:p}},m=await xe("POST",u.path,h);p=m.next_cursor,f={...f,done:f.done+m.count,skipped:f.skipped+(m.skipped??0)}}}catch(h){let m=it(h);f={...f,done:f.done+m.count,problem:m}}o(
{...f,phase:"ended",stopped:p!==null}),ts()}let i=()=>void(s.current=!0);return We(()=>(r(),i),[]),{progress:n,act:a,halt:i}}function Lh({deed:e,filter:t,reason:n,close:o}){let[s,r]=B(e),{progress:a,act:i,
halt:u}=Ah(t),{phase:f,matched:p,done:h,skipped:m,stopped:_,problem:y}=a,v=U(p,"job"),M=f==="asking"&&p>0,R={...a.filter,queue:t.queue??"all queues"},k=Hr(R,Tu(a.contents)||n),P=we(null);We(()=>void(f===
"acting"&&P.current?.focus()),[f]);let O={counting:"Counting\u2026",asking:p?`${s.verb} ${v}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${v}\u2026`,ended:`${s.done} ${U(h,
"job")}`}[f],G=m?", or had a unique key that is taken":"",A=h<p?`The other ${U(p-h,"job")} had changed meanwhile${G}.`:"",oe={counting:`${v} so far.`,asking:p?`${s.effect} Jobs that come after this co\
unt are left alone.`:"",acting:`${U(h,"job")} so far. It goes on while this stays open.`,ended:_?`It ended before all ${v} were done.`:A}[f];return l`<h2 id="question" aria-live="polite">${O}</h2>
		<${Jt} rows=${k.map(({label:Y,value:re})=>[Y,l`<bdi>${re}</bdi>`])} />
		${M&&a.contents.queues.size>0&&l`
			<${Mu} contents=${a.contents} total=${p} ofGroup=${!!t.reason} />
		`}
		<p>${oe}</p>
		${M&&e===Js&&l`<label class="option">
			<input type="checkbox" checked=${s===Ru}
				onChange=${()=>r(s===Js?Ru:Js)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&l`<progress aria-label="Counted" value=${a.share}></progress>`}
		${f==="acting"&&l`<progress aria-label=${s.done} value=${(h+m)/p}></progress>`}
		${y&&l`<${X} tone="bad">${$e(y.message)}<//>`}
		<div class="actions">
			<button ref=${P} onClick=${f==="acting"?u:o}>
				${f==="acting"?"Stop here":M||f==="counting"?"Cancel":"Close"}
			</button>
			${M&&l`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${v}
			</button>`}
		</div>`}var Fu=6,ka=100;function qu({queue:{queue:e,groups:t,limits:n}}){let[o,s]=B(!1),r=fe(ae("queues",e,"groups"),{limit:o?ka:Fu}),a=j(t>0?r:"",Te),{groups:i=[],total:u=0}=a.data??{},f=we(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let p=u>Fu&&l`<span>${U(u,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":u>ka?`Show ${C(ka)}`:"Show all"}
		</button>`;return l`<${q} title="Largest groups" aside=${p}>
		${t>0&&!a.data?l`<${se} of=${a} />`:i.length===0&&l`<${ne} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${Fh} queue=${e} groups=${i} />`}
	<//>`}function Fh({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${T("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Ue(W(s)-Lt())}`:Ir(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${Fn} n=${s} label="ready in ${o}"
				href=${T("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Reserved",style:"number w6 small",cell:({group:o,reserved:s})=>l`<${Fn} n=${s} label="reserved in ${o}"
				href=${T("jobs",{queue:e,group:o,state:"reserved"})} />`},et()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${xa} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${Re} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function xa({queue:e,group:t,held:n,style:o}){let s=async()=>(await xe("POST",ae("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${lt} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${no} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await xe("POST",ae("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Ue(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Hs} />
	<//>`}function Sa(e){let[t,n]=B(!1),{data:o,problem:s}=j(t?"":fe("forecasts",{queue:e}),Te);if(s?.status===404&&n(!0),!t)return r=>r.pending>0&&!s?o?.forecasts.find(a=>a.queue===r.queue):void 0}function qh(e){
let t=e<60?5:e<3600?60:600;return Ue(Math.max(Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function Ta({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${qh(t??0)}`;case"\
grows":return`grows by ${Ze(n)} a minute`;case"steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var Dh="uplot",Ih="u-hz",jh="u-vt",Wh="u-title",Bh="u-wrap",Hh="u-under",zh="u-over",Vh="u-axis",Eo="u-off",Uh="u-select",Gh="u-cursor-x",Jh="u-cursor-y",Qh="u-cursor-pt",Kh="u-legend",Yh="u-live",Zh="\
u-inline",Xh="u-series",e$="u-marker",Du="u-label",t$="u-value",Ks="width",Ys="height";var Iu="bottom",is="left",Ma="right",za="#000",ju=za+"0",Oa="mousemove",Wu="mousedown",Pa="mouseup",Bu="mouseenter",Hu="mouseleave",zu="dblclick",n$="resize",o$="scroll",Vu="change",Qr="dppxchange",Va="\
--",hs=typeof window<"u",Aa=hs?document:null,us=hs?window:null,s$=hs?navigator:null,Ce,Vr;function La(){let e=devicePixelRatio;Ce!=e&&(Ce=e,Vr&&qa(Vu,Vr,La),Vr=matchMedia(`(min-resolution: ${Ce-.001}d\
ppx) and (max-resolution: ${Ce+.001}dppx)`),No(Vu,Vr,La),us.dispatchEvent(new CustomEvent(Qr)))}function Qt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Fa(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ge(e,t,n){e.style[t]=n+"px"}function hn(e,t,n,o){let s=Aa.createElement(e);return t!=null&&Qt(s,t),n?.insertBefore(s,o),s}function ln(e,t){return hn("div",e,t)}var Uu=new WeakMap;
function Tn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=Uu.get(e);r!=a&&(e.style.transform=r,Uu.set(e,r),t<0||n<0||t>o||n>s?Qt(e,Eo):Fa(e,Eo))}var Gu=new WeakMap;function Ju(e,t,n){let o=t+n,s=Gu.
get(e);o!=s&&(Gu.set(e,o),e.style.background=t,e.style.borderColor=n)}var Qu=new WeakMap;function Ku(e,t,n,o){let s=t+""+n,r=Qu.get(e);s!=r&&(Qu.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ua={passive:!0},r$={...Ua,capture:!0};function No(e,t,n,o){t.addEventListener(e,n,o?r$:Ua)}function qa(e,t,n,o){t.removeEventListener(e,n,
Ua)}hs&&La();function $n(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Kt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Sf(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var Tf=e=>e!=null,Mf=e=>e!=null&&e>0,Zr=Sf(Tf),l$=Sf(Mf);function a$(e,t,n,o=0,s=!1){let r=s?l$:Zr,a=s?
Mf:Tf;[t,n]=r(e,t,n);let i=e[t],u=e[t];if(t>-1)if(o==1)i=e[t],u=e[n];else if(o==-1)i=e[n],u=e[t];else for(let f=t;f<=n;f++){let p=e[f];a(p)&&(p<i?i=p:p>u&&(u=p))}return[i??qe,u??-qe]}function Xr(e,t,n,o){
let s=Xu(e),r=Xu(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?In:Of,i=s==1?Kt:an,u=r==1?an:Kt,f=i(a($t(e))),p=u(a($t(t))),h=fs(n,f),m=fs(n,p);return n==10&&(f<0&&(h=De(h,-f)),p<0&&(m=De(m,-p))),
o||n==2?(e=h*s,t=m*r):(e=Nf(e,h),t=el(t,m)),[e,t]}function Ga(e,t,n,o){let s=Xr(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Ja=.1,Yu={mode:3,pad:Ja},Xs={pad:0,soft:null,mode:0},i$={min:Xs,max:Xs};
function Kr(e,t,n,o){return tl(n)?Zu(e,t,n):(Xs.pad=n,Xs.soft=o?0:null,Xs.mode=o?3:0,Zu(e,t,i$))}function Oe(e,t){return e??t}function c$(e,t,n){for(t=Oe(t,0),n=Oe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Zu(e,t,n){let o=n.min,s=n.max,r=Oe(o.pad,0),a=Oe(s.pad,0),i=Oe(o.hard,-qe),u=Oe(s.hard,qe),f=Oe(o.soft,qe),p=Oe(s.soft,-qe),h=Oe(o.mode,0),m=Oe(s.mode,0),_=t-e,y=In(_),v=Ft($t(e),
$t(t)),M=In(v),R=$t(M-y);(_<1e-24||R>10)&&(_=0,(e==0||t==0)&&(_=1e-24,h==2&&f!=qe&&(r=0),m==2&&p!=-qe&&(a=0)));let k=_||v||1e3,P=In(k),O=fs(10,Kt(P)),G=k*(_==0?e==0?.1:1:r),A=De(Nf(e-G,O/10),24),oe=e>=
f&&(h==1||h==3&&A<=f||h==2&&A>=f)?f:qe,Y=Ft(i,A<oe&&e>=oe?oe:gn(oe,A)),re=k*(_==0?t==0?.1:1:a),Q=De(el(t+re,O/10),24),N=t<=p&&(m==1||m==3&&Q>=p||m==2&&Q<=p)?p:-qe,ie=gn(u,Q>N&&t<=N?N:Ft(N,Q));return Y==
ie&&Y==0&&(ie=100),[Y,ie]}var u$=new Intl.NumberFormat(hs?s$.language:"en-US"),Qa=e=>u$.format(e),Yt=Math,Jr=Yt.PI,$t=Yt.abs,Kt=Yt.floor,ht=Yt.round,an=Yt.ceil,gn=Yt.min,Ft=Yt.max,fs=Yt.pow,Xu=Yt.sign,
In=Yt.log10,Of=Yt.log2,f$=(e,t=1)=>Yt.sinh(e)*t,Ca=(e,t=1)=>Yt.asinh(e/t),qe=1/0;function ef(e){return(In((e^e>>31)-(e>>31))|0)+1}function Da(e,t,n){return gn(Ft(e,t),n)}function Pf(e){return typeof e==
"function"}function ge(e){return Pf(e)?e:()=>e}var d$=()=>{},Cf=e=>e,Ef=(e,t)=>t,m$=e=>null,tf=e=>!0,nf=(e,t)=>e==t,p$=/\.\d*?(?=9{6,}|0{6,})/gm,Ro=e=>{if(Af(e)||lo.has(e))return e;let t=`${e}`,n=t.match(
p$);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Ro(s)}e${r}`}return De(e,o)};function Po(e,t){return Ro(De(Ro(e/t))*t)}function el(e,t){return Ro(an(
Ro(e/t))*t)}function Nf(e,t){return Ro(Kt(Ro(e/t))*t)}function De(e,t=0){if(Af(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ht(o)/n}var lo=new Map;function Rf(e){return((""+e).split(".")[1]||
"").length}function tr(e,t,n,o){let s=[],r=o.map(Rf);for(let a=t;a<n;a++){let i=$t(a),u=De(fs(e,a),i);for(let f=0;f<o.length;f++){let p=e==10?+`${o[f]}e${a}`:o[f]*u,h=(a>=0?0:i)+(a>=r[f]?0:r[f]),m=e==
10?p:De(p,h);s.push(m),lo.set(m,h)}}return s}var er={},Ka=[],ds=[null,null],ro=Array.isArray,Af=Number.isInteger,h$=e=>e===void 0;function of(e){return typeof e=="string"}function tl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function $$(e){return e!=null&&typeof e=="object"}var g$=Object.getPrototypeOf(Uint8Array),Lf="__proto__";function ms(e,t=tl){let n;if(ro(e)){let o=e.
find(s=>s!=null);if(ro(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ms(e[s],t)}else n=e.slice()}else if(e instanceof g$)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Lf&&(n[o]=ms(e[o],
t))}else n=e;return n}function ut(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Lf&&(tl(e[s])?ut(e[s],ms(o[s])):e[s]=ms(o[s]))}return e}var b$=0,_$=1,w$=2;function y$(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function v$(e,t){if(S$(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return T$(a[0])||(a=x$(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let u=e[a][0],f=u.length;for(let p=0;p<f;p++)n.add(u[p])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],u=i[0];for(let f=1;f<i.length;f++){let p=i[f],h=Array(s).fill(void 0),m=t?t[a][f]:_$,_=[];for(let y=0;y<p.length;y++){
let v=p[y],M=r.get(u[y]);v===null?m!=b$&&(h[M]=v,m==w$&&_.push(M)):h[M]=v}y$(h,_,s),o.push(h)}}return o}var k$=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function x$(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let u=0;u<n;u++)i[u]=a[o[u]];s.push(i)}return s}function S$(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function T$(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Ft(1,Kt((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let u=e[i];if(u!=null){if(u<=a)return!1;a=u}}return!0}var Ff=[
"January","February","March","April","May","June","July","August","September","October","November","December"],qf=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Df(e){
return e.slice(0,3)}var M$=qf.map(Df),O$=Ff.map(Df),P$={MMMM:Ff,MMM:O$,WWWW:qf,WWW:M$};function Qs(e){return(e<10?"0":"")+e}function C$(e){return(e<10?"00":e<100?"0":"")+e}var E$={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Qs(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Qs(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Qs(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>Qs(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Qs(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>C$(e.getMilliseconds())};function Ya(e,t){t=t||P$;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?E$[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var N$=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function R$(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==N$?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var If=e=>e%1==0,Yr=[1,2,2.5,5],A$=tr(10,-32,0,Yr),jf=tr(10,0,32,Yr),L$=jf.filter(If),Co=A$.concat(jf),Za=`
`,Wf="{YYYY}",sf=Za+Wf,Bf="{M}/{D}",Zs=Za+Bf,Ur=Zs+"/{YY}",Hf="{aa}",F$="{h}:{mm}",cs=F$+Hf,rf=Za+cs,lf=":{ss}",Ae=null;function zf(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,u=(e==1?tr(10,0,3,
Yr).filter(If):tr(10,-3,0,Yr)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,Wf,Ae,Ae,Ae,Ae,Ae,Ae,1],[s*28,"{MMM}",sf,Ae,Ae,Ae,Ae,Ae,1],[s,Bf,sf,Ae,Ae,Ae,Ae,Ae,1],[o,"{h}"+Hf,Ur,Ae,Zs,Ae,Ae,Ae,1],[n,cs,Ur,Ae,Zs,Ae,Ae,Ae,1],[t,lf,Ur+" "+cs,Ae,Zs+" "+cs,Ae,rf,Ae,1],[e,lf+"\
.{fff}",Ur+" "+cs,Ae,Zs+" "+cs,Ae,rf,Ae,1]];function p(h){return(m,_,y,v,M,R)=>{let k=[],P=M>=a,O=M>=r&&M<a,G=h(y),A=De(G*e,3),oe=Ea(G.getFullYear(),P?0:G.getMonth(),O||P?1:G.getDate()),Y=De(oe*e,3);if(O||
P){let re=O?M/r:0,Q=P?M/a:0,N=A==Y?A:De(Ea(oe.getFullYear()+Q,oe.getMonth()+re,1)*e,3),ie=new Date(ht(N/e)),H=ie.getFullYear(),ee=ie.getMonth();for(let K=0;N<=v;K++){let be=Ea(H+Q*K,ee+re*K,1),J=be-h(
De(be*e,3));N=De((+be+J)*e,3),N<=v&&k.push(N)}}else{let re=M>=s?s:M,Q=Kt(y)-Kt(A),N=Y+Q+el(A-Y,re);k.push(N);let ie=h(N),H=ie.getHours()+ie.getMinutes()/n+ie.getSeconds()/o,ee=M/o,K=m.axes[_]._space,be=R/
K;for(;N=De(N+M,e==1?0:3),!(N>v);)if(ee>1){let J=Kt(De(H+ee,6))%24,ve=h(N).getHours()-J;ve>1&&(ve=-1),N-=ve*o,H=(H+ee)%24;let Le=k[k.length-1];De((N-Le)/M,3)*be>=.7&&k.push(N)}else k.push(N)}return k}}
return[u,f,p]}var[q$,D$,I$]=zf(1),[j$,W$,B$]=zf(.001);tr(2,-53,53,[1]);function af(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function cf(e,t){return(n,o,s,r,a)=>{
let i=t.find(y=>a>=y[0])||t[t.length-1],u,f,p,h,m,_;return o.map(y=>{let v=e(y),M=v.getFullYear(),R=v.getMonth(),k=v.getDate(),P=v.getHours(),O=v.getMinutes(),G=v.getSeconds(),A=M!=u&&i[2]||R!=f&&i[3]||
k!=p&&i[4]||P!=h&&i[5]||O!=m&&i[6]||G!=_&&i[7]||i[1];return u=M,f=R,p=k,h=P,m=O,_=G,A(v)})}}function H$(e,t){let n=Ya(t);return(o,s,r,a,i)=>s.map(u=>n(e(u)))}function Ea(e,t,n){return new Date(e,t,n)}
function uf(e,t){return t(e)}var z$="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function ff(e,t){return(n,o,s,r)=>r==null?Va:t(e(o))}function V$(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function U$(e,t){return e.series[t].fill(e,t)}var G$={show:!0,live:!0,isolate:!1,mount:d$,markers:{show:!0,width:2,stroke:V$,fill:U$,dash:"solid"},idx:null,idxs:null,values:[]};
function J$(e,t){let n=e.cursor.points,o=ln(),s=n.size(e,t);Ge(o,Ks,s),Ge(o,Ys,s);let r=s/-2;Ge(o,"marginLeft",r),Ge(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ge(o,"borderWidth",a),o}function Q$(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function K$(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Y$(e,t){return e.series[t].points.size}var Na=[0,0];function Z$(e,t,n){return Na[0]=
t,Na[1]=n,Na}function Gr(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function Ra(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var X$={show:!0,x:!0,y:!0,lock:!1,move:Z$,points:{one:!1,
show:J$,size:Y$,width:0,stroke:K$,fill:Q$},bind:{mousedown:Gr,mouseup:Gr,click:Gr,dblclick:Gr,mousemove:Ra,mouseleave:Ra,mouseenter:Ra},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Vf={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Xa=ut({},Vf,{filter:Ef}),Uf=ut({},Xa,{size:10}),Gf=ut({},Vf,{show:!1}),ei='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Jf="bold "+ei,Qf=1.5,df={show:!0,scale:"x",stroke:za,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Jf,
side:2,grid:Xa,ticks:Uf,border:Gf,font:ei,lineGap:Qf,rotate:0},eg="Value",tg="Time",mf={show:!0,scale:"x",auto:!1,sorted:1,min:qe,max:-qe,idxs:[]};function ng(e,t,n,o,s){return t.map(r=>r==null?"":Qa(
r))}function og(e,t,n,o,s,r,a){let i=[],u=lo.get(s)||0;n=a?n:De(el(n,s),u);for(let f=n;f<=o;f=De(f+s,u))i.push(Object.is(f,-0)?0:f);return i}function Ia(e,t,n,o,s,r,a){let i=[],u=e.scales[e.axes[t].scale].
log,f=u==10?In:Of,p=Kt(f(n));s=fs(u,p),u==10&&(s=Co[$n(s,Co)]);let h=n,m=s*u;u==10&&(m=Co[$n(m,Co)]);do i.push(h),h=h+s,u==10&&!lo.has(h)&&(h=De(h,lo.get(s))),h>=m&&(s=h,m=s*u,u==10&&(m=Co[$n(m,Co)]));while(h<=
o);return i}function sg(e,t,n,o,s,r,a){let u=e.scales[e.axes[t].scale].asinh,f=o>u?Ia(e,t,Ft(u,n),o,s):[u],p=o>=0&&n<=0?[0]:[];return(n<-u?Ia(e,t,Ft(u,-o),-n,s):[u]).reverse().map(m=>-m).concat(p,f)}var Kf=/./,
rg=/[12357]/,lg=/[125]/,pf=/1/,ja=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function ag(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],u=e.valToPos,f=r.
_space,p=u(10,a),h=u(9,a)-p>=f?Kf:u(7,a)-p>=f?rg:u(5,a)-p>=f?lg:pf;if(h==pf){let m=$t(u(1,a)-p);if(m<f)return ja(t.slice().reverse(),i.distr,h,an(f/m)).reverse()}return ja(t,i.distr,h,1)}function ig(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,u=e.valToPos,f=$t(u(1,a)-u(2,a));return f<i?ja(t.slice().reverse(),3,Kf,an(i/f)).reverse():t}function cg(e,t,n,o){return o==null?Va:t==null?"":Qa(t)}var hf={show:!0,
scale:"y",stroke:za,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Jf,side:3,grid:Xa,ticks:Uf,border:Gf,font:ei,lineGap:Qf,rotate:0};function ug(e,t){let n=3+(e||1)*2;return De(n*t,
3)}function fg(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=$t(a-r),u=e.series[t],f=i/(u.points.space*Ce);return o[1]-o[0]<=f}var $f={scale:null,
auto:!0,sorted:0,min:qe,max:-qe},Yf=(e,t,n,o,s)=>s,gf={show:!0,auto:!0,sorted:0,gaps:Yf,alpha:1,facets:[ut({},$f,{scale:"x"}),ut({},$f,{scale:"y"})]},bf={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Yf,alpha:1,points:{show:fg,filter:null},values:null,min:qe,max:-qe,idxs:[],path:null,clip:null};function dg(e,t,n,o,s){return n/10}var Zf={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},mg=ut({},Zf,{time:!1,ori:1}),_f={};function Xf(e,t){let n=_f[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,u,f){for(let p=0;p<
n.plots.length;p++)n.plots[p]!=s&&n.plots[p].pub(o,s,r,a,i,u,f)}},e!=null&&(_f[e]=n)),n}var ps=1,Wa=2;function Ao(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,u=r[0],
f=o==2?r[1]:r[t],p=o==2?a[s.facets[0].scale]:a[e.series[0].scale],h=o==2?a[s.facets[1].scale]:a[s.scale],m=i.left,_=i.top,y=i.width,v=i.height,M=e.valToPosH,R=e.valToPosV;return p.ori==0?n(s,u,f,p,h,M,
R,m,_,y,v,ol,$s,rl,td,od):n(s,u,f,p,h,R,M,_,m,v,y,sl,gs,oi,nd,sd)}function ti(e,t){let n=0,o=0,s=Oe(e.bands,Ka);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function pg(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,u=e.scales[i];return s==-1?u.min:s==1?u.max:u.distr==3?u.dir==1?u.min:u.
max:0}function jn(e,t,n,o,s,r){return Ao(e,t,(a,i,u,f,p,h,m,_,y,v,M)=>{let R=a.pxRound,k=f.dir*(f.ori==0?1:-1),P=f.ori==0?$s:gs,O,G;k==1?(O=n,G=o):(O=o,G=n);let A=R(h(i[O],f,v,_)),oe=R(m(u[O],p,M,y)),
Y=R(h(i[G],f,v,_)),re=R(m(r==1?p.max:p.min,p,M,y)),Q=new Path2D(s);return P(Q,Y,re),P(Q,A,re),P(Q,A,oe),Q})}function nl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?rl:oi,u=n;for(let h=0;h<
e.length;h++){let m=e[h];if(m[1]>m[0]){let _=m[0]-u;_>0&&i(a,u,o,_,o+r),u=m[1]}}let f=n+s-u,p=10;f>0&&i(a,u,o-p/2,f,o+r+p)}return a}function hg(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function ni(e,t,n,o,s,r,a){let i=[],u=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let h=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let _=r(e[h]),y=m==
h?_:r(e[m]),v=h-s;_=a<=0&&v>=0&&v<u?r(e[v]):_;let R=m+s;y=a>=0&&R>=0&&R<u?r(e[R]):y,y>=_&&i.push([_,y])}return i}function wf(e){return e==0?Cf:e==1?ht:t=>Po(t,e)}function ed(e){let t=e==0?ol:sl,n=e==0?
(s,r,a,i,u,f)=>{s.arcTo(r,a,i,u,f)}:(s,r,a,i,u,f)=>{s.arcTo(a,r,u,i,f)},o=e==0?(s,r,a,i,u)=>{s.rect(r,a,i,u)}:(s,r,a,i,u)=>{s.rect(a,r,u,i)};return(s,r,a,i,u,f=0,p=0)=>{f==0&&p==0?o(s,r,a,i,u):(f=gn(f,
i/2,u/2),p=gn(p,i/2,u/2),t(s,r+f,a),n(s,r+i,a,r+i,a+u,f),n(s,r+i,a+u,r,a+u,p),n(s,r,a+u,r,a,p),n(s,r,a,r+i,a,f),s.closePath())}}var ol=(e,t,n)=>{e.moveTo(t,n)},sl=(e,t,n)=>{e.moveTo(n,t)},$s=(e,t,n)=>{
e.lineTo(t,n)},gs=(e,t,n)=>{e.lineTo(n,t)},rl=ed(0),oi=ed(1),td=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},nd=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},od=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},sd=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function rd(e){return(t,n,o,s,r)=>Ao(t,n,(a,i,u,f,p,h,m,_,y,v,M)=>{let{pxRound:R,points:k}=a,P,O;f.ori==0?(P=ol,O=td):(P=sl,O=nd);let G=De(k.width*Ce,3),A=(k.size-k.width)/
2*Ce,oe=De(A*2,3),Y=new Path2D,re=new Path2D,{left:Q,top:N,width:ie,height:H}=t.bbox;rl(re,Q-oe,N-oe,ie+oe*2,H+oe*2);let ee=K=>{if(u[K]!=null){let be=R(h(i[K],f,v,_)),J=R(m(u[K],p,M,y));P(Y,be+A,J),O(
Y,be,J,A,0,Jr*2)}};if(r)r.forEach(ee);else for(let K=o;K<=s;K++)ee(K);return{stroke:G>0?Y:null,fill:Y,clip:re,flags:ps|Wa}})}function ld(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var $g=ld($s),gg=ld(gs);function ad(e){let t=Oe(e?.alignGaps,0);return(n,o,s,r)=>Ao(n,o,(a,i,u,f,p,h,m,_,y,v,M)=>{[s,r]=Zr(u,s,r);let R=a.pxRound,k=H=>R(h(H,f,v,_)),P=H=>R(m(H,p,M,
y)),O,G;f.ori==0?(O=$s,G=$g):(O=gs,G=gg);let A=f.dir*(f.ori==0?1:-1),oe={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ps},Y=oe.stroke,re=!1;if(r-s>=v*4){let H=z=>n.posToVal(z,f.key,
!0),ee=null,K=null,be,J,qt,Je=k(i[A==1?s:r]),ve=k(i[s]),Le=k(i[r]),ue=H(A==1?ve+1:Le-1);for(let z=A==1?s:r;z>=s&&z<=r;z+=A){let ft=i[z],Qe=(A==1?ft<ue:ft>ue)?Je:k(ft),Ee=u[z];Qe==Je?Ee!=null?(J=Ee,ee==
null?(O(Y,Qe,P(J)),be=ee=K=J):J<ee?ee=J:J>K&&(K=J)):Ee===null&&(re=!0):(ee!=null&&G(Y,Je,P(ee),P(K),P(be),P(J)),Ee!=null?(J=Ee,O(Y,Qe,P(J)),ee=K=be=J):(ee=K=null,Ee===null&&(re=!0)),Je=Qe,ue=H(Je+A))}
ee!=null&&ee!=K&&qt!=Je&&G(Y,Je,P(ee),P(K),P(be),P(J))}else for(let H=A==1?s:r;H>=s&&H<=r;H+=A){let ee=u[H];ee===null?re=!0:ee!=null&&O(Y,k(i[H]),P(ee))}let[N,ie]=ti(n,o);if(a.fill!=null||N!=0){let H=oe.
fill=new Path2D(Y),ee=a.fillTo(n,o,a.min,a.max,N),K=P(ee),be=k(i[s]),J=k(i[r]);A==-1&&([J,be]=[be,J]),O(H,J,K),O(H,be,K)}if(!a.spanGaps){let H=[];re&&H.push(...ni(i,u,s,r,A,k,t)),oe.gaps=H=a.gaps(n,o,
s,r,H),oe.clip=nl(H,f.ori,_,y,v,M)}return ie!=0&&(oe.band=ie==2?[jn(n,o,s,r,Y,-1),jn(n,o,s,r,Y,1)]:jn(n,o,s,r,Y,ie)),oe})}function bg(e){let t=Oe(e.align,1),n=Oe(e.ascDesc,!1),o=Oe(e.alignGaps,0),s=Oe(
e.extend,!1);return(r,a,i,u)=>Ao(r,a,(f,p,h,m,_,y,v,M,R,k,P)=>{[i,u]=Zr(h,i,u);let O=f.pxRound,{left:G,width:A}=r.bbox,oe=ve=>O(y(ve,m,k,M)),Y=ve=>O(v(ve,_,P,R)),re=m.ori==0?$s:gs,Q={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:ps},N=Q.stroke,ie=m.dir*(m.ori==0?1:-1),H=Y(h[ie==1?i:u]),ee=oe(p[ie==1?i:u]),K=ee,be=ee;s&&t==-1&&(be=G,re(N,be,H)),re(N,ee,H);for(let ve=ie==1?i:u;ve>=i&&
ve<=u;ve+=ie){let Le=h[ve];if(Le==null)continue;let ue=oe(p[ve]),z=Y(Le);t==1?re(N,ue,H):re(N,K,z),re(N,ue,z),H=z,K=ue}let J=K;s&&t==1&&(J=G+A,re(N,J,H));let[qt,Je]=ti(r,a);if(f.fill!=null||qt!=0){let ve=Q.
fill=new Path2D(N),Le=f.fillTo(r,a,f.min,f.max,qt),ue=Y(Le);re(ve,J,ue),re(ve,be,ue)}if(!f.spanGaps){let ve=[];ve.push(...ni(p,h,i,u,ie,oe,o));let Le=f.width*Ce/2,ue=n||t==1?Le:-Le,z=n||t==-1?-Le:Le;ve.
forEach(ft=>{ft[0]+=ue,ft[1]+=z}),Q.gaps=ve=f.gaps(r,a,i,u,ve),Q.clip=nl(ve,m.ori,M,R,k,P)}return Je!=0&&(Q.band=Je==2?[jn(r,a,i,u,N,-1),jn(r,a,i,u,N,1)]:jn(r,a,i,u,N,Je)),Q})}function yf(e,t,n,o,s,r,a=qe){
if(e.length>1){let i=null;for(let u=0,f=1/0;u<e.length;u++)if(t[u]!==void 0){if(i!=null){let p=$t(e[u]-e[i]);p<f&&(f=p,a=$t(n(e[u],o,s,r)-n(e[i],o,s,r)))}i=u}}return a}function _g(e){e=e||er;let t=Oe(
e.size,[.6,qe,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ge(s),a=1-t[0],i=Oe(t[1],qe),u=Oe(t[2],1),f=Oe(e.disp,er),p=Oe(e.each,_=>{}),{fill:h,stroke:m}=f;return(_,y,v,M)=>Ao(
_,y,(R,k,P,O,G,A,oe,Y,re,Q,N)=>{let ie=R.pxRound,H=n,ee=o*Ce,K=i*Ce,be=u*Ce,J,qt;O.ori==0?[J,qt]=r(_,y):[qt,J]=r(_,y);let Je=O.dir*(O.ori==0?1:-1),ve=O.ori==0?rl:oi,Le=O.ori==0?p:(D,Ie,dt,Io,co,_n,uo)=>{
p(D,Ie,dt,co,Io,uo,_n)},ue=Oe(_.bands,Ka).find(D=>D.series[0]==y),z=ue!=null?ue.dir:0,ft=R.fillTo(_,y,R.min,R.max,z),Ct=ie(oe(ft,G,N,re)),Qe,Ee,cn,Bt=Q,Xe=ie(R.width*Ce),bn=!1,On=null,Zt=null,zn=null,
Fo=null;h!=null&&(Xe==0||m!=null)&&(bn=!0,On=h.values(_,y,v,M),Zt=new Map,new Set(On).forEach(D=>{D!=null&&Zt.set(D,new Path2D)}),Xe>0&&(zn=m.values(_,y,v,M),Fo=new Map,new Set(zn).forEach(D=>{D!=null&&
Fo.set(D,new Path2D)})));let{x0:qo,size:xs}=f;if(qo!=null&&xs!=null){H=1,k=qo.values(_,y,v,M),qo.unit==2&&(k=k.map(dt=>_.posToVal(Y+dt*Q,O.key,!0)));let D=xs.values(_,y,v,M);xs.unit==2?Ee=D[0]*Q:Ee=A(
D[0],O,Q,Y)-A(0,O,Q,Y),Bt=yf(k,P,A,O,Q,Y,Bt),cn=Bt-Ee+ee}else Bt=yf(k,P,A,O,Q,Y,Bt),cn=Bt*a+ee,Ee=Bt-cn;cn<1&&(cn=0),Xe>=Ee/2&&(Xe=0),cn<5&&(ie=Cf);let nr=cn>0,ao=Bt-cn-(nr?Xe:0);Ee=ie(Da(ao,be,K)),Qe=
(H==0?Ee/2:H==Je?0:Ee)-H*Je*((H==0?ee/2:0)+(nr?Xe/2:0));let Et={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Do=bn?null:new Path2D,Pn=null;if(ue!=null)Pn=_.data[ue.series[1]];else{let{
y0:D,y1:Ie}=f;D!=null&&Ie!=null&&(P=Ie.values(_,y,v,M),Pn=D.values(_,y,v,M))}let io=J*Ee,le=qt*Ee;for(let D=Je==1?v:M;D>=v&&D<=M;D+=Je){let Ie=P[D];if(Ie==null)continue;if(Pn!=null){let Dt=Pn[D]??0;if(Ie-
Dt==0)continue;Ct=oe(Dt,G,N,re)}let dt=O.distr!=2||f!=null?k[D]:D,Io=A(dt,O,Q,Y),co=oe(Oe(Ie,ft),G,N,re),_n=ie(Io-Qe),uo=ie(Ft(co,Ct)),Ht=ie(gn(co,Ct)),Xt=uo-Ht;if(Ie!=null){let Dt=Ie<0?le:io,un=Ie<0?
io:le;bn?(Xe>0&&zn[D]!=null&&ve(Fo.get(zn[D]),_n,Ht+Kt(Xe/2),Ee,Ft(0,Xt-Xe),Dt,un),On[D]!=null&&ve(Zt.get(On[D]),_n,Ht+Kt(Xe/2),Ee,Ft(0,Xt-Xe),Dt,un)):ve(Do,_n,Ht+Kt(Xe/2),Ee,Ft(0,Xt-Xe),Dt,un),Le(_,y,
D,_n-Xe/2,Ht,Ee+Xe,Xt)}}return Xe>0?Et.stroke=bn?Fo:Do:bn||(Et._fill=R.width==0?R._fill:R._stroke??R._fill,Et.width=0),Et.fill=bn?Zt:Do,Et})}function wg(e,t){let n=Oe(t?.alignGaps,0);return(o,s,r,a)=>Ao(
o,s,(i,u,f,p,h,m,_,y,v,M,R)=>{[r,a]=Zr(f,r,a);let k=i.pxRound,P=J=>k(m(J,p,M,y)),O=J=>k(_(J,h,R,v)),G,A,oe;p.ori==0?(G=ol,oe=$s,A=od):(G=sl,oe=gs,A=sd);let Y=p.dir*(p.ori==0?1:-1),re=P(u[Y==1?r:a]),Q=re,
N=[],ie=[];for(let J=Y==1?r:a;J>=r&&J<=a;J+=Y)if(f[J]!=null){let Je=u[J],ve=P(Je);N.push(Q=ve),ie.push(O(f[J]))}let H={stroke:e(N,ie,G,oe,A,k),fill:null,clip:null,band:null,gaps:null,flags:ps},ee=H.stroke,
[K,be]=ti(o,s);if(i.fill!=null||K!=0){let J=H.fill=new Path2D(ee),qt=i.fillTo(o,s,i.min,i.max,K),Je=O(qt);oe(J,Q,Je),oe(J,re,Je)}if(!i.spanGaps){let J=[];J.push(...ni(u,f,r,a,Y,P,n)),H.gaps=J=i.gaps(o,
s,r,a,J),H.clip=nl(J,p.ori,y,v,M,R)}return be!=0&&(H.band=be==2?[jn(o,s,r,a,ee,-1),jn(o,s,r,a,ee,1)]:jn(o,s,r,a,ee,be)),H})}function yg(e){return wg(vg,e)}function vg(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let u=Array(a),f=Array(a-1),p=Array(a-1),h=Array(a-1);for(let m=0;m<a-1;m++)p[m]=t[m+1]-t[m],h[m]=e[m+1]-e[m],f[m]=p[m]/h[m];u[0]=
f[0];for(let m=1;m<a-1;m++)f[m]===0||f[m-1]===0||f[m-1]>0!=f[m]>0?u[m]=0:(u[m]=3*(h[m-1]+h[m])/((2*h[m]+h[m-1])/f[m-1]+(h[m]+2*h[m-1])/f[m]),isFinite(u[m])||(u[m]=0));u[a-1]=f[a-2];for(let m=0;m<a-1;m++)
s(i,e[m]+h[m]/3,t[m]+u[m]*h[m]/3,e[m+1]-h[m]/3,t[m+1]-u[m+1]*h[m]/3,e[m+1],t[m+1])}return i}var Ba=new Set;function vf(){for(let e of Ba)e.syncRect(!0)}hs&&(No(n$,us,vf),No(o$,us,vf,!0),No(Qr,us,()=>{
xt.pxRatio=Ce}));var kg=ad(),xg=rd();function kf(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Ha(r,a,t,n))}function Sg(e,t){return e.map((n,o)=>o==0?{}:ut({},
t,n))}function Ha(e,t,n,o){return ut({},t==0?n:o,e)}function id(e,t,n){return t==null?ds:[t,n]}var Tg=id;function Mg(e,t,n){return t==null?ds:Kr(t,n,Ja,!0)}function cd(e,t,n,o){return t==null?ds:Xr(t,
n,e.scales[o].log,!1)}var Og=cd;function ud(e,t,n,o){return t==null?ds:Ga(t,n,e.scales[o].log,!1)}var Pg=ud;function Cg(e,t,n,o,s){let r=Ft(ef(e),ef(t)),a=t-e,i=$n(s/o*a,n);do{let u=n[i],f=o*u/a;if(f>=
s&&r+(u<5?lo.get(u):0)<=17)return[u,f]}while(++i<n.length);return[0,0]}function xf(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ht((n=+s)*Ce))+"px"),[e,t,n]}function Eg(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=De(t[2]*Ce,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function xt(e,t,n){let o={mode:Oe(e.mode,1)},s=o.mode;function r(c,d,$,g){let b=d.valToPct(c);return g+$*(d.dir==-1?1-b:b)}
function a(c,d,$,g){let b=d.valToPct(c);return g+$*(d.dir==-1?b:1-b)}function i(c,d,$,g){return d.ori==0?r(c,d,$,g):a(c,d,$,g)}o.valToPosH=r,o.valToPosV=a;let u=!1;o.status=0;let f=o.root=ln(Dh);if(e.
id!=null&&(f.id=e.id),Qt(f,e.class),e.title){let c=ln(Wh,f);c.textContent=e.title}let p=hn("canvas"),h=o.ctx=p.getContext("2d"),m=ln(Bh,f);No("click",m,c=>{c.target===y&&(Be!=Ko||Ke!=Yo)&&Tt.click(o,c)},
!0);let _=o.under=ln(Hh,m);m.appendChild(p);let y=o.over=ln(zh,m);e=ms(e);let v=+Oe(e.pxAlign,1),M=wf(v);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let R=e.ms||.001,k=o.series=s==1?kf(e.
series||[],mf,bf,!1):Sg(e.series||[null],gf),P=o.axes=kf(e.axes||[],df,hf,!0),O=o.scales={},G=o.bands=e.bands||[];G.forEach(c=>{c.fill=ge(c.fill||null),c.dir=Oe(c.dir,-1)});let A=s==2?k[1].facets[0].scale:
k[0].scale,oe={axes:Bm,series:qm},Y=(e.drawOrder||["axes","series"]).map(c=>oe[c]);function re(c){let d=c.distr==3?$=>In($>0?$:c.clamp(o,$,c.min,c.max,c.key)):c.distr==4?$=>Ca($,c.asinh):c.distr==100?
$=>c.fwd($):$=>$;return $=>{let g=d($),{_min:b,_max:w}=c,x=w-b;return(g-b)/x}}function Q(c){let d=O[c];if(d==null){let $=(e.scales||er)[c]||er;if($.from!=null){Q($.from);let g=ut({},O[$.from],$,{key:c});
g.valToPct=re(g),O[c]=g}else{d=O[c]=ut({},c==A?Zf:mg,$),d.key=c;let g=d.time,b=d.range,w=ro(b);if((c!=A||s==2&&!g)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?Yu:{mode:1,hard:b[0],soft:b[0]},max:b[1]==
null?Yu:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&tl(b))){let x=b;b=(S,E,L)=>E==null?ds:Kr(E,L,x)}d.range=ge(b||(g?Tg:c==A?d.distr==3?Og:d.distr==4?Pg:id:d.distr==3?cd:d.distr==4?ud:Mg)),d.auto=ge(w?!1:
d.auto),d.clamp=ge(d.clamp||dg),d._min=d._max=null,d.valToPct=re(d)}}}Q("x"),Q("y"),s==1&&k.forEach(c=>{Q(c.scale)}),P.forEach(c=>{Q(c.scale)});for(let c in e.scales)Q(c);let N=O[A],ie=N.distr,H,ee;N.
ori==0?(Qt(f,Ih),H=r,ee=a):(Qt(f,jh),H=a,ee=r);let K={};for(let c in O){let d=O[c];(d.min!=null||d.max!=null)&&(K[c]={min:d.min,max:d.max},d.min=d.max=null)}let be=e.tzDate||(c=>new Date(ht(c/R))),J=e.
fmtDate||Ya,qt=R==1?I$(be):B$(be),Je=cf(be,af(R==1?D$:W$,J)),ve=ff(be,uf(z$,J)),Le=[],ue=o.legend=ut({},G$,e.legend),z=o.cursor=ut({},X$,{drag:{y:s==2}},e.cursor),ft=ue.show,Ct=z.show,Qe=ue.markers;ue.
idxs=Le,Qe.width=ge(Qe.width),Qe.dash=ge(Qe.dash),Qe.stroke=ge(Qe.stroke),Qe.fill=ge(Qe.fill);let Ee,cn,Bt,Xe=[],bn=[],On,Zt=!1,zn={};if(ue.live){let c=k[1]?k[1].values:null;Zt=c!=null,On=Zt?c(o,1,0):
{_:0};for(let d in On)zn[d]=Va}if(ft)if(Ee=hn("table",Kh,f),Bt=hn("tbody",null,Ee),ue.mount(o,Ee),Zt){cn=hn("thead",null,Ee,Bt);let c=hn("tr",null,cn);hn("th",null,c);for(var Fo in On)hn("th",Du,c).textContent=
Fo}else Qt(Ee,Zh),ue.live&&Qt(Ee,Yh);let qo={show:!0},xs={show:!1};function nr(c,d){if(d==0&&(Zt||!ue.live||s==2))return ds;let $=[],g=hn("tr",Xh,Bt,Bt.childNodes[d]);Qt(g,c.class),c.show||Qt(g,Eo);let b=hn(
"th",null,g);if(Qe.show){let S=ln(e$,b);if(d>0){let E=Qe.width(o,d);E&&(S.style.border=E+"px "+Qe.dash(o,d)+" "+Qe.stroke(o,d)),S.style.background=Qe.fill(o,d)}}let w=ln(Du,b);c.label instanceof HTMLElement?
w.appendChild(c.label):w.textContent=c.label,d>0&&(Qe.show||(w.style.color=c.width>0?Qe.stroke(o,d):Qe.fill(o,d)),Et("click",b,S=>{if(z._lock)return;mo(S);let E=k.indexOf(c);if((S.ctrlKey||S.metaKey)!=
ue.isolate){let L=k.some((F,I)=>I>0&&I!=E&&F.show);k.forEach((F,I)=>{I>0&&yn(I,L?I==E?qo:xs:qo,!0,ct.setSeries)})}else yn(E,{show:!c.show},!0,ct.setSeries)},!1),Wo&&Et(Bu,b,S=>{z._lock||(mo(S),yn(k.indexOf(
c),Xo,!0,ct.setSeries))},!1));for(var x in On){let S=hn("td",t$,g);S.textContent="--",$.push(S)}return[g,$]}let ao=new Map;function Et(c,d,$,g=!0){let b=ao.get(d)||{},w=z.bind[c](o,d,$,g);w&&(No(c,d,b[c]=
w),ao.set(d,b))}function Do(c,d,$){let g=ao.get(d)||{};for(let b in g)(c==null||b==c)&&(qa(b,d,g[b]),delete g[b]);c==null&&ao.delete(d)}let Pn=0,io=0,le=0,D=0,Ie=0,dt=0,Io=Ie,co=dt,_n=le,uo=D,Ht=0,Xt=0,
Dt=0,un=0;o.bbox={};let fl=!1,or=!1,jo=!1,fo=!1,sr=!1,en=!1;function dl(c,d,$){($||c!=o.width||d!=o.height)&&pi(c,d),Uo(!1),jo=!0,or=!0,Go()}function pi(c,d){o.width=Pn=le=c,o.height=io=D=d,Ie=dt=0,Cm(),
Em();let $=o.bbox;Ht=$.left=Po(Ie*Ce,.5),Xt=$.top=Po(dt*Ce,.5),Dt=$.width=Po(le*Ce,.5),un=$.height=Po(D*Ce,.5)}let Mm=3;function Om(){let c=!1,d=0;for(;!c;){d++;let $=jm(d),g=Wm(d);c=d==Mm||$&&g,c||(pi(
o.width,o.height),or=!0)}}function Pm({width:c,height:d}){dl(c,d)}o.setSize=Pm;function Cm(){let c=!1,d=!1,$=!1,g=!1;P.forEach((b,w)=>{if(b.show&&b._show){let{side:x,_size:S}=b,E=x%2,L=b.label!=null?b.
labelSize:0,F=S+L;F>0&&(E?(le-=F,x==3?(Ie+=F,g=!0):$=!0):(D-=F,x==0?(dt+=F,c=!0):d=!0))}}),po[0]=c,po[1]=$,po[2]=d,po[3]=g,le-=Vn[1]+Vn[3],Ie+=Vn[3],D-=Vn[2]+Vn[0],dt+=Vn[0]}function Em(){let c=Ie+le,
d=dt+D,$=Ie,g=dt;function b(w,x){switch(w){case 1:return c+=x,c-x;case 2:return d+=x,d-x;case 3:return $-=x,$+x;case 0:return g-=x,g+x}}P.forEach((w,x)=>{if(w.show&&w._show){let S=w.side;w._pos=b(S,w.
_size),w.label!=null&&(w._lpos=b(S,w.labelSize))}})}if(z.dataIdx==null){let c=z.hover,d=c.skip=new Set(c.skip??[]);d.add(void 0);let $=c.prox=ge(c.prox),g=c.bias??=0;z.dataIdx=(b,w,x,S)=>{if(w==0)return x;
let E=x,L=$(b,w,x,S)??qe,F=L>=0&&L<qe,I=N.ori==0?le:D,te=z.left,Pe=t[0],ke=t[w];if(d.has(ke[x])){E=null;let he=null,Z=null,V;if(g==0||g==-1)for(V=x;he==null&&V-- >0;)d.has(ke[V])||(he=V);if(g==0||g==1)
for(V=x;Z==null&&V++<ke.length;)d.has(ke[V])||(Z=V);if(he!=null||Z!=null)if(F){let ze=he==null?-1/0:H(Pe[he],N,I,0),nt=Z==null?1/0:H(Pe[Z],N,I,0),vt=te-ze,Fe=nt-te;vt<=Fe?vt<=L&&(E=he):Fe<=L&&(E=Z)}else
E=Z==null?he:he==null?Z:x-he<=Z-x?he:Z}else F&&$t(te-H(Pe[x],N,I,0))>L&&(E=null);return E}}let mo=c=>{z.event=c};z.idxs=Le,z._lock=!1;let Mt=z.points;Mt.show=ge(Mt.show),Mt.size=ge(Mt.size),Mt.stroke=
ge(Mt.stroke),Mt.width=ge(Mt.width),Mt.fill=ge(Mt.fill);let wn=o.focus=ut({},e.focus||{alpha:.3},z.focus),Wo=wn.prox>=0,Bo=Wo&&Mt.one,tn=[],Ho=[],zo=[];function hi(c,d){let $=Mt.show(o,d);if($ instanceof
HTMLElement)return Qt($,Qh),Qt($,c.class),Tn($,-10,-10,le,D),y.insertBefore($,tn[d]),$}function $i(c,d){if(s==1||d>0){let $=s==1&&O[c.scale].time,g=c.value;c.value=$?of(g)?ff(be,uf(g,J)):g||ve:g||cg,c.
label=c.label||($?tg:eg)}if(Bo||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||kg||m$,c.fillTo=ge(c.fillTo||pg),c.pxAlign=+Oe(c.pxAlign,v),c.pxRound=wf(c.pxAlign),c.stroke=ge(c.stroke||null),c.
fill=ge(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let $=ug(Ft(1,c.width),1),g=c.points=ut({},{size:$,width:Ft(1,$*.2),stroke:c.stroke,space:$*2,paths:xg,_stroke:null,_fill:null},c.points);
g.show=ge(g.show),g.filter=ge(g.filter),g.fill=ge(g.fill),g.stroke=ge(g.stroke),g.paths=ge(g.paths),g.pxAlign=c.pxAlign}if(ft){let $=nr(c,d);Xe.splice(d,0,$[0]),bn.splice(d,0,$[1]),ue.values.push(null)}
if(Ct){Le.splice(d,0,null);let $=null;Bo?d==0&&($=hi(c,d)):d>0&&($=hi(c,d)),tn.splice(d,0,$),Ho.splice(d,0,0),zo.splice(d,0,0)}yt("addSeries",d)}function Nm(c,d){d=d??k.length,c=s==1?Ha(c,d,mf,bf):Ha(
c,d,{},gf),k.splice(d,0,c),$i(k[d],d)}o.addSeries=Nm;function Rm(c){if(k.splice(c,1),ft){ue.values.splice(c,1),bn.splice(c,1);let d=Xe.splice(c,1)[0];Do(null,d.firstChild),d.remove()}Ct&&(Le.splice(c,
1),tn.splice(c,1)[0].remove(),Ho.splice(c,1),zo.splice(c,1)),yt("delSeries",c)}o.delSeries=Rm;let po=[!1,!1,!1,!1];function Am(c,d){if(c._show=c.show,c.show){let $=c.side%2,g=O[c.scale];g==null&&(c.scale=
$?k[1].scale:A,g=O[c.scale]);let b=g.time;c.size=ge(c.size),c.space=ge(c.space),c.rotate=ge(c.rotate),ro(c.incrs)&&c.incrs.forEach(x=>{!lo.has(x)&&lo.set(x,Rf(x))}),c.incrs=ge(c.incrs||(g.distr==2?L$:
b?R==1?q$:j$:Co)),c.splits=ge(c.splits||(b&&g.distr==1?qt:g.distr==3?Ia:g.distr==4?sg:og)),c.stroke=ge(c.stroke),c.grid.stroke=ge(c.grid.stroke),c.ticks.stroke=ge(c.ticks.stroke),c.border.stroke=ge(c.
border.stroke);let w=c.values;c.values=ro(w)&&!ro(w[0])?ge(w):b?ro(w)?cf(be,af(w,J)):of(w)?H$(be,w):w||Je:w||ng,c.filter=ge(c.filter||(g.distr>=3&&g.log==10?ag:g.distr==3&&g.log==2?ig:Ef)),c.font=xf(c.
font),c.labelFont=xf(c.labelFont),c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c._values=null,c._size>0&&(po[d]=!0,c._el=ln(Vh,m))}}function Ss(c,d,$,g){let[b,w,x,S]=$,E=d%
2,L=0;return E==0&&(S||w)&&(L=d==0&&!b||d==2&&!x?ht(df.size/3):0),E==1&&(b||x)&&(L=d==1&&!w||d==3&&!S?ht(hf.size/2):0),L}let gi=o.padding=(e.padding||[Ss,Ss,Ss,Ss]).map(c=>ge(Oe(c,Ss))),Vn=o._padding=
gi.map((c,d)=>c(o,d,po,0)),St,gt=null,bt=null,rr=s==1?k[0].idxs:null,fn=null,Ts=!1;function bi(c,d){if(t=c??[],o.data=o._data=t,s==2){St=0;for(let $=1;$<k.length;$++)St+=t[$][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),fn=t[0],St=fn.length;let $=t;if(ie==2){$=t.slice();let g=$[0]=Array(St);for(let b=0;b<St;b++)g[b]=b}o._data=t=$}if(Uo(!0),yt("setData"),ie==2&&(jo=!0),d!==!1){let $=N;$.auto(
o,Ts)?ml():Gn(A,$.min,$.max),fo=fo||z.left>=0,en=!0,Go()}}o.setData=bi;function ml(){Ts=!0;let c,d;s==1&&(St>0?(gt=rr[0]=0,bt=rr[1]=St-1,c=t[0][gt],d=t[0][bt],ie==2?(c=gt,d=bt):c==d&&(ie==3?[c,d]=Xr(c,
c,N.log,!1):ie==4?[c,d]=Ga(c,c,N.log,!1):N.time?d=c+ht(86400/R):[c,d]=Kr(c,d,Ja,!0))):(gt=rr[0]=c=null,bt=rr[1]=d=null)),Gn(A,c,d)}let lr,Vo,pl,hl,$l,gl,bl,_l,wl,It;function _i(c,d,$,g,b,w){c??=ju,$??=
Ka,g??="butt",b??=ju,w??="round",c!=lr&&(h.strokeStyle=lr=c),b!=Vo&&(h.fillStyle=Vo=b),d!=pl&&(h.lineWidth=pl=d),w!=$l&&(h.lineJoin=$l=w),g!=gl&&(h.lineCap=gl=g),$!=hl&&h.setLineDash(hl=$)}function wi(c,d,$,g){
d!=Vo&&(h.fillStyle=Vo=d),c!=bl&&(h.font=bl=c),$!=_l&&(h.textAlign=_l=$),g!=wl&&(h.textBaseline=wl=g)}function yl(c,d,$,g,b=0){if(g.length>0&&c.auto(o,Ts)&&(d==null||d.min==null)){let w=Oe(gt,0),x=Oe(
bt,g.length-1),S=$.min==null?a$(g,w,x,b,c.distr==3):[$.min,$.max];c.min=gn(c.min,$.min=S[0]),c.max=Ft(c.max,$.max=S[1])}}let yi={min:null,max:null};function Lm(){for(let g in O){let b=O[g];K[g]==null&&
(b.min==null||K[A]!=null&&b.auto(o,Ts))&&(K[g]=yi)}for(let g in O){let b=O[g];K[g]==null&&b.from!=null&&K[b.from]!=null&&(K[g]=yi)}K[A]!=null&&Uo(!0);let c={};for(let g in K){let b=K[g];if(b!=null){let w=c[g]=
ms(O[g],$$);if(b.min!=null)ut(w,b);else if(g!=A||s==2)if(St==0&&w.from==null){let x=w.range(o,null,null,g);w.min=x[0],w.max=x[1]}else w.min=qe,w.max=-qe}}if(St>0){k.forEach((g,b)=>{if(s==1){let w=g.scale,
x=K[w];if(x==null)return;let S=c[w];if(b==0){let E=S.range(o,S.min,S.max,w);S.min=E[0],S.max=E[1],gt=$n(S.min,t[0]),bt=$n(S.max,t[0]),bt-gt>1&&(t[0][gt]<S.min&&gt++,t[0][bt]>S.max&&bt--),g.min=fn[gt],
g.max=fn[bt]}else g.show&&g.auto&&yl(S,x,g,t[b],g.sorted);g.idxs[0]=gt,g.idxs[1]=bt}else if(b>0&&g.show&&g.auto){let[w,x]=g.facets,S=w.scale,E=x.scale,[L,F]=t[b],I=c[S],te=c[E];I!=null&&yl(I,K[S],w,L,
w.sorted),te!=null&&yl(te,K[E],x,F,x.sorted),g.min=x.min,g.max=x.max}});for(let g in c){let b=c[g],w=K[g];if(b.from==null&&(w==null||w.min==null)){let x=b.range(o,b.min==qe?null:b.min,b.max==-qe?null:
b.max,g);b.min=x[0],b.max=x[1]}}}for(let g in c){let b=c[g];if(b.from!=null){let w=c[b.from];if(w.min==null)b.min=b.max=null;else{let x=b.range(o,w.min,w.max,g);b.min=x[0],b.max=x[1]}}}let d={},$=!1;for(let g in c){
let b=c[g],w=O[g];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let x=w.distr;w._min=x==3?In(w.min):x==4?Ca(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?In(w.max):x==4?Ca(w.max,w.asinh):
x==100?w.fwd(w.max):w.max,d[g]=$=!0}}if($){k.forEach((g,b)=>{s==2?b>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)jo=!0,yt("setScale",g);Ct&&z.left>=0&&(fo=en=!0)}for(let g in K)
K[g]=null}function Fm(c){let d=Da(gt-1,0,St-1),$=Da(bt+1,0,St-1);for(;c[d]==null&&d>0;)d--;for(;c[$]==null&&$<St-1;)$++;return[d,$]}function qm(){if(St>0){let c=k.some(d=>d._focus)&&It!=wn.alpha;c&&(h.
globalAlpha=It=wn.alpha),k.forEach((d,$)=>{if($>0&&d.show&&(vi($,!1),vi($,!0),d._paths==null)){let g=It;It!=d.alpha&&(h.globalAlpha=It=d.alpha);let b=s==2?[0,t[$][0].length-1]:Fm(t[$]);d._paths=d.paths(
o,$,b[0],b[1]),It!=g&&(h.globalAlpha=It=g)}}),k.forEach((d,$)=>{if($>0&&d.show){let g=It;It!=d.alpha&&(h.globalAlpha=It=d.alpha),d._paths!=null&&ki($,!1);{let b=d._paths!=null?d._paths.gaps:null,w=d.points.
show(o,$,gt,bt,b),x=d.points.filter(o,$,w,b);(w||x)&&(d.points._paths=d.points.paths(o,$,gt,bt,x),ki($,!0))}It!=g&&(h.globalAlpha=It=g),yt("drawSeries",$)}}),c&&(h.globalAlpha=It=1)}}function vi(c,d){
let $=d?k[c].points:k[c];$._stroke=$.stroke(o,c),$._fill=$.fill(o,c)}function ki(c,d){let $=d?k[c].points:k[c],{stroke:g,fill:b,clip:w,flags:x,_stroke:S=$._stroke,_fill:E=$._fill,_width:L=$.width}=$._paths;
L=De(L*Ce,3);let F=null,I=L%2/2;d&&E==null&&(E=L>0?"#fff":S);let te=$.pxAlign==1&&I>0;if(te&&h.translate(I,I),!d){let Pe=Ht-L/2,ke=Xt-L/2,he=Dt+L,Z=un+L;F=new Path2D,F.rect(Pe,ke,he,Z)}d?vl(S,L,$.dash,
$.cap,E,g,b,x,w):Dm(c,S,L,$.dash,$.cap,E,g,b,x,F,w),te&&h.translate(-I,-I)}function Dm(c,d,$,g,b,w,x,S,E,L,F){let I=!1;E!=0&&G.forEach((te,Pe)=>{if(te.series[0]==c){let ke=k[te.series[1]],he=t[te.series[1]],
Z=(ke._paths||er).band;ro(Z)&&(Z=te.dir==1?Z[0]:Z[1]);let V,ze=null;ke.show&&Z&&c$(he,gt,bt)?(ze=te.fill(o,Pe)||w,V=ke._paths.clip):Z=null,vl(d,$,g,b,ze,x,S,E,L,F,V,Z),I=!0}}),I||vl(d,$,g,b,w,x,S,E,L,
F)}let xi=ps|Wa;function vl(c,d,$,g,b,w,x,S,E,L,F,I){_i(c,d,$,g,b),(E||L||I)&&(h.save(),E&&h.clip(E),L&&h.clip(L)),I?(S&xi)==xi?(h.clip(I),F&&h.clip(F),ir(b,x),ar(c,w,d)):S&Wa?(ir(b,x),h.clip(I),ar(c,
w,d)):S&ps&&(h.save(),h.clip(I),F&&h.clip(F),ir(b,x),h.restore(),ar(c,w,d)):(ir(b,x),ar(c,w,d)),(E||L||I)&&h.restore()}function ar(c,d,$){$>0&&(d instanceof Map?d.forEach((g,b)=>{h.strokeStyle=lr=b,h.
stroke(g)}):d!=null&&c&&h.stroke(d))}function ir(c,d){d instanceof Map?d.forEach(($,g)=>{h.fillStyle=Vo=g,h.fill($)}):d!=null&&c&&h.fill(d)}function Im(c,d,$,g){let b=P[c],w;if(g<=0)w=[0,0];else{let x=b.
_space=b.space(o,c,d,$,g),S=b._incrs=b.incrs(o,c,d,$,g,x);w=Cg(d,$,S,g,x)}return b._found=w}function kl(c,d,$,g,b,w,x,S,E,L){let F=x%2/2;v==1&&h.translate(F,F),_i(S,x,E,L,S),h.beginPath();let I,te,Pe,
ke,he=b+(g==0||g==3?-w:w);$==0?(te=b,ke=he):(I=b,Pe=he);for(let Z=0;Z<c.length;Z++)d[Z]!=null&&($==0?I=Pe=c[Z]:te=ke=c[Z],h.moveTo(I,te),h.lineTo(Pe,ke));h.stroke(),v==1&&h.translate(-F,-F)}function jm(c){
let d=!0;return P.forEach(($,g)=>{if(!$.show)return;let b=O[$.scale];if(b.min==null){$._show&&(d=!1,$._show=!1,Uo(!1));return}else $._show||(d=!1,$._show=!0,Uo(!1));let w=$.side,x=w%2,{min:S,max:E}=b,
[L,F]=Im(g,S,E,x==0?le:D);if(F==0)return;let I=b.distr==2,te=$._splits=$.splits(o,g,S,E,L,F,I),Pe=b.distr==2?te.map(V=>fn[V]):te,ke=b.distr==2?fn[te[1]]-fn[te[0]]:L,he=$._values=$.values(o,$.filter(o,
Pe,g,F,ke),g,F,ke);$._rotate=w==2?$.rotate(o,he,g,F):0;let Z=$._size;$._size=an($.size(o,he,g,c)),Z!=null&&$._size!=Z&&(d=!1)}),d}function Wm(c){let d=!0;return gi.forEach(($,g)=>{let b=$(o,g,po,c);b!=
Vn[g]&&(d=!1),Vn[g]=b}),d}function Bm(){for(let c=0;c<P.length;c++){let d=P[c];if(!d.show||!d._show)continue;let $=d.side,g=$%2,b,w,x=d.stroke(o,c),S=$==0||$==3?-1:1,[E,L]=d._found;if(d.label!=null){let Rt=d.
labelGap*S,Ut=ht((d._lpos+Rt)*Ce);wi(d.labelFont[0],x,"center",$==2?"top":Iu),h.save(),g==1?(b=w=0,h.translate(Ut,ht(Xt+un/2)),h.rotate(($==3?-Jr:Jr)/2)):(b=ht(Ht+Dt/2),w=Ut);let go=Pf(d.label)?d.label(
o,c,E,L):d.label;h.fillText(go,b,w),h.restore()}if(L==0)continue;let F=O[d.scale],I=g==0?Dt:un,te=g==0?Ht:Xt,Pe=d._splits,ke=F.distr==2?Pe.map(Rt=>fn[Rt]):Pe,he=F.distr==2?fn[Pe[1]]-fn[Pe[0]]:E,Z=d.ticks,
V=d.border,ze=Z.show?Z.size:0,nt=ht(ze*Ce),vt=ht((d.alignTo==2?d._size-ze-d.gap:d.gap)*Ce),Fe=d._rotate*-Jr/180,ot=M(d._pos*Ce),zt=(nt+vt)*S,Nt=ot+zt;w=g==0?Nt:0,b=g==1?Nt:0;let nn=d.font[0],dn=d.align==
1?is:d.align==2?Ma:Fe>0?is:Fe<0?Ma:g==0?"center":$==3?Ma:is,kn=Fe||g==1?"middle":$==2?"top":Iu;wi(nn,x,dn,kn);let Vt=d.font[1]*d.lineGap,on=Pe.map(Rt=>M(i(Rt,F,I,te))),mn=d._values;for(let Rt=0;Rt<mn.
length;Rt++){let Ut=mn[Rt];if(Ut!=null){g==0?b=on[Rt]:w=on[Rt],Ut=""+Ut;let go=Ut.indexOf(`
`)==-1?[Ut]:Ut.split(/\n/gm);for(let At=0;At<go.length;At++){let Hi=go[At];Fe?(h.save(),h.translate(b,w+At*Vt),h.rotate(Fe),h.fillText(Hi,0,0),h.restore()):h.fillText(Hi,b,w+At*Vt)}}}Z.show&&kl(on,Z.filter(
o,ke,c,L,he),g,$,ot,nt,De(Z.width*Ce,3),Z.stroke(o,c),Z.dash,Z.cap);let xn=d.grid;xn.show&&kl(on,xn.filter(o,ke,c,L,he),g,g==0?2:1,g==0?Xt:Ht,g==0?un:Dt,De(xn.width*Ce,3),xn.stroke(o,c),xn.dash,xn.cap),
V.show&&kl([ot],[1],g==0?1:0,g==0?1:2,g==1?Xt:Ht,g==1?un:Dt,De(V.width*Ce,3),V.stroke(o,c),V.dash,V.cap)}yt("drawAxes")}function Uo(c){k.forEach((d,$)=>{$>0&&(d._paths=null,c&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let cr=!1,xl=!1,Ms=[];function Hm(){xl=!1;for(let c=0;c<Ms.length;c++)yt(...Ms[c]);Ms.length=0}function Go(){cr||(k$(Si),cr=!0)}function zm(c,d=!1){
cr=!0,xl=d,c(o),Si(),d&&Ms.length>0&&queueMicrotask(Hm)}o.batch=zm;function Si(){if(fl&&(Lm(),fl=!1),jo&&(Om(),jo=!1),or){if(Ge(_,is,Ie),Ge(_,"top",dt),Ge(_,Ks,le),Ge(_,Ys,D),Ge(y,is,Ie),Ge(y,"top",dt),
Ge(y,Ks,le),Ge(y,Ys,D),Ge(m,Ks,Pn),Ge(m,Ys,io),p.width=ht(Pn*Ce),p.height=ht(io*Ce),P.forEach(({_el:c,_show:d,_size:$,_pos:g,side:b})=>{if(c!=null)if(d){let w=b===3||b===0?$:0,x=b%2==1;Ge(c,x?"left":"\
top",g-w),Ge(c,x?"width":"height",$),Ge(c,x?"top":"left",x?dt:Ie),Ge(c,x?"height":"width",x?D:le),Fa(c,Eo)}else Qt(c,Eo)}),lr=Vo=pl=$l=gl=bl=_l=wl=hl=null,It=1,Cs(!0),Ie!=Io||dt!=co||le!=_n||D!=uo){Uo(
!1);let c=le/_n,d=D/uo;if(Ct&&!fo&&z.left>=0){z.left*=c,z.top*=d,Jo&&Tn(Jo,ht(z.left),0,le,D),Qo&&Tn(Qo,0,ht(z.top),le,D);for(let $=0;$<tn.length;$++){let g=tn[$];g!=null&&(Ho[$]*=c,zo[$]*=d,Tn(g,an(Ho[$]),
an(zo[$]),le,D))}}if(He.show&&!sr&&He.left>=0&&He.width>0){He.left*=c,He.width*=c,He.top*=d,He.height*=d;for(let $ in Cl)Ge(Zo,$,He[$])}Io=Ie,co=dt,_n=le,uo=D}yt("setSize"),or=!1}Pn>0&&io>0&&(h.clearRect(
0,0,p.width,p.height),yt("drawClear"),Y.forEach(c=>c()),yt("draw")),He.show&&sr&&(ur(He),sr=!1),Ct&&fo&&($o(null,!0,!1),fo=!1),ue.show&&ue.live&&en&&(Ol(),en=!1),u||(u=!0,o.status=1,yt("ready")),Ts=!1,
cr=!1}o.redraw=(c,d)=>{jo=d||!1,c!==!1?Gn(A,N.min,N.max):Go()};function Sl(c,d){let $=O[c];if($.from==null){if(St==0){let g=$.range(o,d.min,d.max,c);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(St>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;c==A&&$.distr==2&&St>0&&(d.min=$n(d.min,t[0]),d.max=$n(d.max,t[0]),d.min==d.max&&d.max++),K[c]=d,fl=!0,Go()}}o.setScale=Sl;
let Tl,Ml,Jo,Qo,Ti,Mi,Ko,Yo,Oi,Pi,Be,Ke,Un=!1,Tt=z.drag,_t=Tt.x,wt=Tt.y;Ct&&(z.x&&(Tl=ln(Gh,y)),z.y&&(Ml=ln(Jh,y)),N.ori==0?(Jo=Tl,Qo=Ml):(Jo=Ml,Qo=Tl),Be=z.left,Ke=z.top);let He=o.select=ut({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Zo=He.show?ln(Uh,He.over?y:_):null;function ur(c,d){if(He.show){for(let $ in c)He[$]=c[$],$ in Cl&&Ge(Zo,$,c[$]);d!==!1&&yt("setSelect")}}o.setSelect=ur;
function Vm(c){if(k[c].show)ft&&Fa(Xe[c],Eo);else if(ft&&Qt(Xe[c],Eo),Ct){let $=Bo?tn[0]:tn[c];$!=null&&Tn($,-10,-10,le,D)}}function Gn(c,d,$){Sl(c,{min:d,max:$})}function yn(c,d,$,g){d.focus!=null&&Km(
c),d.show!=null&&k.forEach((b,w)=>{w>0&&(c==w||c==null)&&(b.show=d.show,Vm(w),s==2?(Gn(b.facets[0].scale,null,null),Gn(b.facets[1].scale,null,null)):Gn(b.scale,null,null),Go())}),$!==!1&&yt("setSeries",
c,d),g&&Es("setSeries",o,c,d)}o.setSeries=yn;function Um(c,d){ut(G[c],d)}function Gm(c,d){c.fill=ge(c.fill||null),c.dir=Oe(c.dir,-1),d=d??G.length,G.splice(d,0,c)}function Jm(c){c==null?G.length=0:G.splice(
c,1)}o.addBand=Gm,o.setBand=Um,o.delBand=Jm;function Qm(c,d){k[c].alpha=d,Ct&&tn[c]!=null&&(tn[c].style.opacity=d),ft&&Xe[c]&&(Xe[c].style.opacity=d)}let Cn,Jn,ho,Xo={focus:!0};function Km(c){if(c!=ho){
let d=c==null,$=wn.alpha!=1;k.forEach((g,b)=>{if(s==1||b>0){let w=d||b==0||b==c;g._focus=d?null:w,$&&Qm(b,w?1:wn.alpha)}}),ho=c,$&&Go()}}ft&&Wo&&Et(Hu,Ee,c=>{z._lock||(mo(c),ho!=null&&yn(null,Xo,!0,ct.
setSeries))});function vn(c,d,$){let g=O[d];$&&(c=c/Ce-(g.ori==1?dt:Ie));let b=le;g.ori==1&&(b=D,c=b-c),g.dir==-1&&(c=b-c);let w=g._min,x=g._max,S=c/b,E=w+(x-w)*S,L=g.distr;return L==3?fs(10,E):L==4?f$(
E,g.asinh):L==100?g.bwd(E):E}function Ym(c,d){let $=vn(c,A,d);return $n($,t[0],gt,bt)}o.valToIdx=c=>$n(c,t[0]),o.posToIdx=Ym,o.posToVal=vn,o.valToPos=(c,d,$)=>O[d].ori==0?r(c,O[d],$?Dt:le,$?Ht:0):a(c,
O[d],$?un:D,$?Xt:0),o.setCursor=(c,d,$)=>{Be=c.left,Ke=c.top,$o(null,d,$)};function Ci(c,d){Ge(Zo,is,He.left=c),Ge(Zo,Ks,He.width=d)}function Ei(c,d){Ge(Zo,"top",He.top=c),Ge(Zo,Ys,He.height=d)}let Os=N.
ori==0?Ci:Ei,Ps=N.ori==1?Ci:Ei;function Zm(){if(ft&&ue.live)for(let c=s==2?1:0;c<k.length;c++){if(c==0&&Zt)continue;let d=ue.values[c],$=0;for(let g in d)bn[c][$++].firstChild.nodeValue=d[g]}}function Ol(c,d){
if(c!=null&&(c.idxs?c.idxs.forEach(($,g)=>{Le[g]=$}):h$(c.idx)||Le.fill(c.idx),ue.idx=Le[0]),ft&&ue.live){for(let $=0;$<k.length;$++)($>0||s==1&&!Zt)&&Xm($,Le[$]);Zm()}en=!1,d!==!1&&yt("setLegend")}o.
setLegend=Ol;function Xm(c,d){let $=k[c],g=c==0&&ie==2?fn:t[c],b;Zt?b=$.values(o,c,d)??zn:(b=$.value(o,d==null?null:g[d],c,d),b=b==null?zn:{_:b}),ue.values[c]=b}function $o(c,d,$){Oi=Be,Pi=Ke,[Be,Ke]=
z.move(o,Be,Ke),z.left=Be,z.top=Ke,Ct&&(Jo&&Tn(Jo,ht(Be),0,le,D),Qo&&Tn(Qo,0,ht(Ke),le,D));let g,b=gt>bt;Cn=qe,Jn=null;let w=N.ori==0?le:D,x=N.ori==1?le:D;if(Be<0||St==0||b){g=z.idx=null;for(let S=0;S<
k.length;S++){let E=tn[S];E!=null&&Tn(E,-10,-10,le,D)}Wo&&yn(null,Xo,!0,c==null&&ct.setSeries),ue.live&&(Le.fill(g),en=!0)}else{let S,E,L;s==1&&(S=N.ori==0?Be:Ke,E=vn(S,A),g=z.idx=$n(E,t[0],gt,bt),L=H(
t[0][g],N,w,0));let F=-10,I=-10,te=0,Pe=0,ke=!0,he="",Z="";for(let V=s==2?1:0;V<k.length;V++){let ze=k[V],nt=Le[V],vt=nt==null?null:s==1?t[V][nt]:t[V][1][nt],Fe=z.dataIdx(o,V,g,E),ot=Fe==null?null:s==
1?t[V][Fe]:t[V][1][Fe];if(en=en||ot!=vt||Fe!=nt,Le[V]=Fe,V>0&&ze.show){let zt=Fe==null?-10:Fe==g?L:H(s==1?t[0][Fe]:t[V][0][Fe],N,w,0),Nt=ot==null?-10:ee(ot,s==1?O[ze.scale]:O[ze.facets[1].scale],x,0);
if(Wo&&ot!=null){let nn=N.ori==1?Be:Ke,dn=$t(wn.dist(o,V,Fe,Nt,nn));if(dn<Cn){let kn=wn.bias;if(kn!=0){let Vt=vn(nn,ze.scale),on=ot>=0?1:-1,mn=Vt>=0?1:-1;mn==on&&(mn==1?kn==1?ot>=Vt:ot<=Vt:kn==1?ot<=Vt:
ot>=Vt)&&(Cn=dn,Jn=V)}else Cn=dn,Jn=V}}if(en||Bo){let nn,dn;N.ori==0?(nn=zt,dn=Nt):(nn=Nt,dn=zt);let kn,Vt,on,mn,xn,Rt,Ut=!0,go=Mt.bbox;if(go!=null){Ut=!1;let At=go(o,V);on=At.left,mn=At.top,kn=At.width,
Vt=At.height}else on=nn,mn=dn,kn=Vt=Mt.size(o,V);if(Rt=Mt.fill(o,V),xn=Mt.stroke(o,V),Bo)V==Jn&&Cn<=wn.prox&&(F=on,I=mn,te=kn,Pe=Vt,ke=Ut,he=Rt,Z=xn);else{let At=tn[V];At!=null&&(Ho[V]=on,zo[V]=mn,Ku(
At,kn,Vt,Ut),Ju(At,Rt,xn),Tn(At,an(on),an(mn),le,D))}}}}if(Bo){let V=wn.prox,ze=ho==null?Cn<=V:Cn>V||Jn!=ho;if(en||ze){let nt=tn[0];nt!=null&&(Ho[0]=F,zo[0]=I,Ku(nt,te,Pe,ke),Ju(nt,he,Z),Tn(nt,an(F),an(
I),le,D))}}}if(He.show&&Un)if(c!=null){let[S,E]=ct.scales,[L,F]=ct.match,[I,te]=c.cursor.sync.scales,Pe=c.cursor.drag;if(_t=Pe._x,wt=Pe._y,_t||wt){let{left:ke,top:he,width:Z,height:V}=c.select,ze=c.scales[I].
ori,nt=c.posToVal,vt,Fe,ot,zt,Nt,nn=S!=null&&L(S,I),dn=E!=null&&F(E,te);nn&&_t?(ze==0?(vt=ke,Fe=Z):(vt=he,Fe=V),ot=O[S],zt=H(nt(vt,I),ot,w,0),Nt=H(nt(vt+Fe,I),ot,w,0),Os(gn(zt,Nt),$t(Nt-zt))):Os(0,w),
dn&&wt?(ze==1?(vt=ke,Fe=Z):(vt=he,Fe=V),ot=O[E],zt=ee(nt(vt,te),ot,x,0),Nt=ee(nt(vt+Fe,te),ot,x,0),Ps(gn(zt,Nt),$t(Nt-zt))):Ps(0,x)}else El()}else{let S=$t(Oi-Ti),E=$t(Pi-Mi);if(N.ori==1){let te=S;S=E,
E=te}_t=Tt.x&&S>=Tt.dist,wt=Tt.y&&E>=Tt.dist;let L=Tt.uni;L!=null?_t&&wt&&(_t=S>=L,wt=E>=L,!_t&&!wt&&(E>S?wt=!0:_t=!0)):Tt.x&&Tt.y&&(_t||wt)&&(_t=wt=!0);let F,I;_t&&(N.ori==0?(F=Ko,I=Be):(F=Yo,I=Ke),Os(
gn(F,I),$t(I-F)),wt||Ps(0,x)),wt&&(N.ori==1?(F=Ko,I=Be):(F=Yo,I=Ke),Ps(gn(F,I),$t(I-F)),_t||Os(0,w)),!_t&&!wt&&(Os(0,0),Ps(0,0))}if(Tt._x=_t,Tt._y=wt,c==null){if($){if(Bi!=null){let[S,E]=ct.scales;ct.
values[0]=S!=null?vn(N.ori==0?Be:Ke,S):null,ct.values[1]=E!=null?vn(N.ori==1?Be:Ke,E):null}Es(Oa,o,Be,Ke,le,D,g)}if(Wo){let S=$&&ct.setSeries,E=wn.prox;ho==null?Cn<=E&&yn(Jn,Xo,!0,S):Cn>E?yn(null,Xo,!0,
S):Jn!=ho&&yn(Jn,Xo,!0,S)}}en&&(ue.idx=g,Ol()),d!==!1&&yt("setCursor")}let Qn=null;Object.defineProperty(o,"rect",{get(){return Qn==null&&Cs(!1),Qn}});function Cs(c=!1){c?Qn=null:(Qn=y.getBoundingClientRect(),
yt("syncRect",Qn))}function Ni(c,d,$,g,b,w,x){z._lock||Un&&c!=null&&c.movementX==0&&c.movementY==0||(Pl(c,d,$,g,b,w,x,!1,c!=null),c!=null?$o(null,!0,!0):$o(d,!0,!1))}function Pl(c,d,$,g,b,w,x,S,E){if(Qn==
null&&Cs(!1),mo(c),c!=null)$=c.clientX-Qn.left,g=c.clientY-Qn.top;else{if($<0||g<0){Be=-10,Ke=-10;return}let[L,F]=ct.scales,I=d.cursor.sync,[te,Pe]=I.values,[ke,he]=I.scales,[Z,V]=ct.match,ze=d.axes[0].
side%2==1,nt=N.ori==0?le:D,vt=N.ori==1?le:D,Fe=ze?w:b,ot=ze?b:w,zt=ze?g:$,Nt=ze?$:g;if(ke!=null?$=Z(L,ke)?i(te,O[L],nt,0):-10:$=nt*(zt/Fe),he!=null?g=V(F,he)?i(Pe,O[F],vt,0):-10:g=vt*(Nt/ot),N.ori==1){
let nn=$;$=g,g=nn}}E&&(d==null||d.cursor.event.type==Oa)&&(($<=1||$>=le-1)&&($=Po($,le)),(g<=1||g>=D-1)&&(g=Po(g,D))),S?(Ti=$,Mi=g,[Ko,Yo]=z.move(o,$,g)):(Be=$,Ke=g)}let Cl={width:0,height:0,left:0,top:0};
function El(){ur(Cl,!1)}let Ri,Ai,Li,Fi;function qi(c,d,$,g,b,w,x){Un=!0,_t=wt=Tt._x=Tt._y=!1,Pl(c,d,$,g,b,w,x,!0,!1),c!=null&&(Et(Pa,Aa,Di,!1),Es(Wu,o,Ko,Yo,le,D,null));let{left:S,top:E,width:L,height:F}=He;
Ri=S,Ai=E,Li=L,Fi=F}function Di(c,d,$,g,b,w,x){Un=Tt._x=Tt._y=!1,Pl(c,d,$,g,b,w,x,!1,!0);let{left:S,top:E,width:L,height:F}=He,I=L>0||F>0,te=Ri!=S||Ai!=E||Li!=L||Fi!=F;if(I&&te&&ur(He),Tt.setScale&&I&&
te){let Pe=S,ke=L,he=E,Z=F;if(N.ori==1&&(Pe=E,ke=F,he=S,Z=L),_t&&Gn(A,vn(Pe,A),vn(Pe+ke,A)),wt)for(let V in O){let ze=O[V];V!=A&&ze.from==null&&ze.min!=qe&&Gn(V,vn(he+Z,V),vn(he,V))}El()}else z.lock&&
(z._lock=!z._lock,$o(d,!0,c!=null));c!=null&&(Do(Pa,Aa),Es(Pa,o,Be,Ke,le,D,null))}function ep(c,d,$,g,b,w,x){if(z._lock)return;mo(c);let S=Un;if(Un){let E=!0,L=!0,F=10,I,te;N.ori==0?(I=_t,te=wt):(I=wt,
te=_t),I&&te&&(E=Be<=F||Be>=le-F,L=Ke<=F||Ke>=D-F),I&&E&&(Be=Be<Ko?0:le),te&&L&&(Ke=Ke<Yo?0:D),$o(null,!0,!0),Un=!1}Be=-10,Ke=-10,Le.fill(null),$o(null,!0,!0),S&&(Un=S)}function Ii(c,d,$,g,b,w,x){z._lock||
(mo(c),ml(),El(),c!=null&&Es(zu,o,Be,Ke,le,D,null))}function ji(){P.forEach(Eg),dl(o.width,o.height,!0)}No(Qr,us,ji);let es={};es.mousedown=qi,es.mousemove=Ni,es.mouseup=Di,es.dblclick=Ii,es.setSeries=
(c,d,$,g)=>{let b=ct.match[2];$=b(o,d,$),$!=-1&&yn($,g,!0,!1)},Ct&&(Et(Wu,y,qi),Et(Oa,y,Ni),Et(Bu,y,c=>{mo(c),Cs(!1)}),Et(Hu,y,ep),Et(zu,y,Ii),Ba.add(o),o.syncRect=Cs);let fr=o.hooks=e.hooks||{};function yt(c,d,$){
xl?Ms.push([c,d,$]):c in fr&&fr[c].forEach(g=>{g.call(null,o,d,$)})}(e.plugins||[]).forEach(c=>{for(let d in c.hooks)fr[d]=(fr[d]||[]).concat(c.hooks[d])});let Wi=(c,d,$)=>$,ct=ut({key:null,setSeries:!1,
filters:{pub:tf,sub:tf},scales:[A,k[1]?k[1].scale:null],match:[nf,nf,Wi],values:[null,null]},z.sync);ct.match.length==2&&ct.match.push(Wi),z.sync=ct;let Bi=ct.key,Nl=Xf(Bi);function Es(c,d,$,g,b,w,x){
ct.filters.pub(c,d,$,g,b,w,x)&&Nl.pub(c,d,$,g,b,w,x)}Nl.sub(o);function tp(c,d,$,g,b,w,x){ct.filters.sub(c,d,$,g,b,w,x)&&es[c](null,d,$,g,b,w,x)}o.pub=tp;function np(){Nl.unsub(o),Ba.delete(o),ao.clear(),
qa(Qr,us,ji),f.remove(),Ee?.remove(),yt("destroy")}o.destroy=np;function Rl(){yt("init",e,t),bi(t||e.data,!1),K[A]?Sl(A,K[A]):ml(),sr=He.show&&(He.width>0||He.height>0),fo=en=!0,dl(e.width,e.height)}return k.
forEach($i),P.forEach(Am),n?n instanceof HTMLElement?(n.appendChild(f),Rl()):n(o,Rl):Rl(),o}xt.assign=ut;xt.fmtNum=Qa;xt.rangeNum=Kr;xt.rangeLog=Xr;xt.rangeAsinh=Ga;xt.orient=Ao;xt.pxRatio=Ce;xt.join=
v$;xt.fmtDate=Ya,xt.tzDate=R$;xt.sync=Xf;{xt.addGap=hg,xt.clipGaps=nl;let e=xt.paths={points:rd};e.linear=ad,e.stepped=bg,e.bars=_g,e.spline=yg}var fd=150,bs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],_s=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Mn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=we(null),i=we(void 0),u=we(e),[f,p]=B(null);u.current=e,We(()=>{let m=a.current,_=new xt({...Ng(()=>u.current,p),width:m.clientWidth,height:fd},[[]],m);i.current=_;let y=new ResizeObserver(()=>_.setSize(
{width:m.clientWidth,height:fd})),v=()=>_.redraw(!1,!0);return y.observe(m),addEventListener("theme",v),document.fonts.ready.then(v),()=>{y.disconnect(),removeEventListener("theme",v),_.destroy()}},[]),
We(()=>{let m=o.map(({values:_})=>r?_.map(y=>y===null?y:Math.max(y,bs[0])):_);i.current?.setData([n,...m])},[n]);let h=({values:m})=>(f===null?m.findLast(_=>_!==null):m[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Ne(n[f]):Tr()}</div>
		</header>
		<div class="legend">
			${o.map(m=>l`
				<span class="key ${m.colour}">${m.label} <b>${s(h(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function Ng(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>_s("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,u,f)=>{let p=Math.min(bs.findLastIndex(m=>m<=(u??.01)),bs.length-2),h=bs.find((m,_)=>_>p&&m>=(f??1))??f;return[bs[Math.max(p,0)],h]}}:{
range:(i,u,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,u,f,p,h)=>u.map(m=>h>=86400||Ls(m)==="00:00"?xc(m):Ls(m))},{...r,size:60,space:28,grid:{stroke:()=>_s(
"line"),width:1},values:(i,u)=>u.map(f=>f===null?"":s(f)),...o&&{splits:(i,u,f,p)=>bs.filter(h=>h>=f&&h<=p),filter:(i,u)=>u}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>_s(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${_s(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>_s(i.colour),filter:Rg}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>Ag(i,e().marks)]}}}function Rg(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Ag(e,t){let{ctx:n,bbox:o}=e,s=xt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=_s("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let u=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(u>=o.left))continue;n.beginPath(),n.moveTo(u,o.top),n.lineTo(u,o.top+o.height),n.stroke();let f=Math.max(u,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var dd=[["hour","Hour"],["day","Day"],["week","Week"]];function Wn(e){return dd.some(([t])=>t===e.range)?e.range:"hour"}function Bn({range:e}){return l`<${Zn} label="Time range" options=${dd} param="range" value=${e} />`}
function ws(e,t){return j(fe("history",{range:e,...t}),e==="hour"?Te*2:rt)}function ll(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var Lg=30;function si(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Lg),0)}function ri({from:e,step:t},n){let o=Lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=si(n,s),a=u=>(u??[]).slice(r,s),i=u=>a(u.map((f,p)=>f===null?f:f*60/(p===u.length-1?Math.min(o,t):t)));return{times:a(n).map((u,f)=>e+(r+f)*t),cut:a,perMinute:i}}function md(e){let{times:t,cut:n,
perMinute:o}=ri(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function ys({history:e,backlog:t=!0}){let{data:n}=e,o=st(()=>n&&md(n),[n]);if(!n||!o)return l`<div class="plots absent"><${se} of=${e} /></div>`;if(!n.tracked)return l`<${q}>
			<${ne} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:Ze,tick:Rn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Mn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Mn} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function vs({history:{data:e}}){let t=st(()=>e&&md(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:_e,tick:_e,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return l`<div class="plots">
		<${Mn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Mn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var li=["concurrency","rate","group_concurrency","group_rate"],pd=e=>e.endsWith("rate");function hd(e,t){let n=e[t];return n?typeof n=="string"?n:`${C(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function $d({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=li.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Bs(i),l`<div class="limit">
		<b>${hd(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${hd(n,i)}</span>`}
		${e.waits_for===i&&l`<${me} tone="accent">Reached<//>`}
	</div>`]);return l`<${q} title="Limits" aside="for the whole cluster">
		<${Jt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${pe} at=${o} /></span>
			<${lt} verb="End override" act=${async()=>(await xe("DELETE",ae("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function gd({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=li.filter(u=>r[u]!=="").map(u=>[u,pd(u)?r[u].replace(/^0$/,""):Number(r[u])]),i=Number(r.for);return await xe("\
POST",ae("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Ue(i)}.`},s=li.map(r=>l`<${Dn} label=${Bs(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${pd(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${no} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Hs} />
	<//>`}function bd({queue:e}){return l`<${no} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await xe("POST",ae("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Ue(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Hs} />
	<//>`}function _d({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${pe} at=${o} /></span>`}var Fg=10;function al({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function wd({params:e,overview:t}){let n=e.order==="name"?"name":
"load",o=sn(e),s=j(fe("queues",{match:e.match,order:n,limit:tt,offset:o||""}),ye),r=j("history/queues?range=hour",rt),{data:a}=s,i=[["load","Fullest"],["name","A to Z"]],u=e.match?l`<${ne} title="No queue has such a name">Try a shorter part of it.<//>`:
l`<${ai} />`;return l`<${ce} title="Queues">
			<${kt} label="Find a queue" value=${e.match} />
			<${Zn} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${q}>
			${!a&&l`<${se} of=${s} />`}
			${a?.total===0&&u}
			${!!a?.total&&l`
				<${ii} queues=${a.queues} unserved=${t.unserved} hour=${r.data} />
				<${rn} from=${o} total=${a.total} />
			`}
		<//>`}function ai(){return l`<${ne} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function il({queue:e,unserved:t}){if(e.paused)return l`<${me} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${me} tone="bad">No worker<//>`;if(e.held_until)return l`<${me} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${to(n)}">
		${Ir(n)}
	</span>`}var yd=e=>e.paused||!!e.held_until;function ii({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(p=>[p.queue,p])),r=Sa(),a=p=>{let h=r?.(p);return!h||!p.waiting_since||Lt()-W(p.
waiting_since)<Fg?null:l`<p class="remark muted">Backlog ${Ta(h)}</p>`},i=(p,h,m)=>({title:p,style:`number w6 ${m}`,cell:_=>l`<${Fn} n=${al(_)[h]} href=${T("jobs",{queue:_.queue,state:h})}
			label="${p.toLowerCase()} in ${_.queue}" tone=${h==="failed"?"bad":void 0} />`}),u=p=>{let h=s.get(p.queue);return h&&n?.seconds?Ze(h.done*60/n.seconds):de},f=[{title:"Queue",cell:p=>l`<div class="with-badge">
				<a class="row" href=${T("queue",{name:p.queue})}>${p.queue}</a>
				<${il} queue=${p} unserved=${t} />
			</div>${a(p)}`},i("Ready","ready",""),!o&&i("Delayed","delayed","medium"),!o&&i("Reserved","reserved","medium"),i("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:p=>p.waiting_since?
pt(p.waiting_since):l`<span class="faint">${de}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:u},!o&&{title:"Run p95",style:"number w7 large",cell:p=>_e(s.get(p.queue)?.run_p95??null)},
!o&&et()&&{title:"Actions",style:"buttons w7 medium",cell:p=>l`<${qs} kind="queues" name=${p.queue} paused=${yd(p)} style="small" />`}];return l`<${Re} label="Queues" columns=${f} rows=${e}
		id=${p=>p.queue} />`}function vd({params:e,overview:t}){let{name:n=""}=e,o=j(ae("queues",n),ye),s=Wn(e),r=ws(s,{queue:n}),a=oo({queue:n}),{data:i}=o,u=i&&l`
		<${il} queue=${i} unserved=${t.unserved} /><${_d} queue=${i} />
	`,f=l`<${ce} title=${n} above=${["Queues",T("queues")]} badge=${u}>
		${i&&l`
			<${qs} kind="queues" name=${n} paused=${yd(i)} />
			${t.limits&&l`<${bd} queue=${n} /><${gd} queue=${i} />`}
			<${Bn} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${se} of=${o} />`;let p=m=>({value:C(al(i)[m]),href:T("jobs",{queue:n,state:m})}),h=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${f}
		<div class="figures">
			<${Me} label="Ready" ...${p("ready")} note="wait for ${h}" />
			<${Me} label="Oldest wait" value=${i.waiting_since?pt(i.waiting_since):de}
				note="of those" />
			<${Me} label="Delayed" ...${p("delayed")} note="are not due yet" />
			<${Me} label="Reserved" ...${p("reserved")} note="by workers" />
			<${Me} label="Failed" ...${p("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Me} label="Completed" ...${p("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${qg} queue=${i} />`}
		<div class="restraints"><${$d} queue=${i} /><${qu} queue=${i} /></div>
		<${ys} history=${r} />
		<${vs} history=${r} />
		<${so} polled=${a} filter=${{queue:n}} />`}function qg({queue:e}){let t=Sa(e.queue);if(!t)return null;let n=t(e);return l`<${X} tone=${n?.outlook==="grows"?"warn":"calm"}>
		The backlog ${n?Ta(n):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var cl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function kd(e,t){let n=fe("jobs",e),[o,s]=B(cl(n)),r=we(o),a=we(new AbortController),i=p=>s(r.current=p);async function u(p,h){
a.current.abort();let{signal:m}=a.current=new AbortController;for(let _=p;_.searching;){try{let y=Math.min(h-_.jobs.length,4*tt),v=await Sn(fe("jobs",{...e,limit:y,cursor:_.cursor??""}),m),M=new Set(_.
jobs.map(k=>k.id)),R=[..._.jobs,...v.jobs.filter(k=>!M.has(k.id))];_={of:n,jobs:R,scanned:_.scanned+v.scanned,total:v.total,reach:v.reach,cursor:v.next_cursor,requests:_.requests+1,searching:v.next_cursor!==
null&&R.length<h}}catch(y){_={...r.current,searching:!1,problem:it(y)}}if(m.aborted)return;i(_)}}We(()=>{i(cl(n));let p=ea(async(h,m)=>{let{jobs:_,requests:y,searching:v,cursor:M,problem:R}=r.current,
k=y<=1&&!v&&(M===null||_.length>=tt||!!R),P=Math.max(_.length,Fs().rows??0,tt);(m||k&&!ns(t.current))&&await u(cl(n),P)},ye*1.5);return()=>{p(),a.current.abort()}},[n]);let f=o.of===n?o:cl(n);return ta(
f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Mr({rows:f.jobs.length+tt}),u(r.current,f.jobs.length+tt)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function xd({
reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${pt(a)} in ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Com\
pleted jobs are found only while they are kept.",n.length>0&&`Completed jobs are not kept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${U(
o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.filter(Boolean).join(" ")}</p>`}var Dg={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Sd({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:i}=j(n?ae("queues",n):"",ye),u=n?i?.queue===n&&al(i):t.jobs,f=o==="failed"&&!s&&va(e),p=va(e)?{...e,state:""}:{queue:n,reason:s},h=oo(f||s?p:void 0),m=we(
null),_=kd(e,m),y=pn(h.data?.reasons.find(({key:P})=>P===s)?.label??""),v=Hr(e,y).filter(({key:P})=>P!=="state"),M=n&&i&&l`<${il} queue=${i} unserved=${t.unserved} />`,R=a.length===0&&u,k=_.jobs.some(
P=>P.waits_for==="group_hold");return l`<${ce} title="Jobs" above=${n&&[n,T("queue",{name:n})]} badge=${M}>
			${n&&r&&t.limits&&l`<${xa} queue=${n} group=${r} held=${k} />`}
			<${Lu} filter=${e} reason=${y} />
		<//>
		<${Ig} queue=${n} />
		<${Cu} filter=${e} reloadedAt=${t.reloaded_at} />
		${v.length>0&&l`<div class="chips">
			${v.map(({key:P,label:O,value:G})=>l`<a class="chip" href=${Se({[P]:""})} title=${G}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${O}</span>
				<bdi>${G}</bdi>
				<${jt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${Se({state:"",reason:""})} aria-current=${!o}>
				All <span>${R&&C(Object.values(R).reduce((P,O)=>P+O))}</span>
			</a>
			${Object.entries(Ln).map(([P,O])=>l`
				<a aria-current=${P===o} href=${Se({state:P,reason:P==="failed"?s:""})}>
					${O} <span>${R&&C(R[P])}</span>
				</a>
			`)}
		</nav>
		${f&&(h.data?.reasons.length??0)>1&&l`
			<${so} polled=${h} filter=${e} most=${4} />
		`}
		<div ref=${m}><${Wg} results=${_} state=${o} narrowed=${a.length>0} /></div>
		<${xd} reach=${_.reach} />`}function Ig({queue:e=""}){let[t,n]=B(e),[o,s]=B(!1);Ot(()=>n(e),[e]);let r=j(o?fe("queues",{match:t.trim(),order:"load",limit:20}):"",rt);function a(i){i.preventDefault();
let{field:u,words:f}=i.target;Yn(Se({queue:t.trim(),...f.value.trim()&&{[u.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Dg).map(([i,u])=>l`<option value=${i}>${u}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var jg=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function Wg({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:u,problem:f}=e,p=qr(o.some(y=>y.state==="reserved"&&y.progress)),h=[{title:"Job",cell:y=>l`<${Bg} job=${y} withState=${!t} latest=${p(y)} />`},{title:"Queue",style:"\
w9 medium",cell:y=>l`<a class="quiet" href=${Se({queue:y.queue})}>${y.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:y=>l`<span title=${Ar(y)}>${Qc(y)}</span>`},{title:jg.get(t)??"W\
hen",style:"number w7 muted",cell:y=>Lr(y)?"no time-out":l`<${pe} at=${y.ended_at??y.reserved_at??y.due_at??y.pushed_at} />`},et()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:y=>l`<${Wr} job=${y} inRow />`}],
m=u>0&&r!==null,_=n?`${U(o.length,"job")} found in ${C(a)} of ${C(Math.max(i,a))}`:`${C(o.length)} of ${C(i)}`;return l`<${q}>
		${f&&(it(f).status===404?l`<${ne} title="No queue has this name">
				Look in <a href=${Se({queue:""})}>all queues</a>, or see <a href=${T("queues")}>their names</a>.
			<//>`:l`<${X} tone="bad">${$e(f.message)}<//>`)}
		${n&&m&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${_}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${Re} label="Jobs" columns=${h} rows=${o} id=${y=>y.id} />
			<footer>
				<span>${m?_:U(o.length,"job")}</span>
				${m&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${u===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&l`<${zg} state=${t} narrowed=${n} />`}
	<//>`}function Bg({job:e,withState:t,latest:n}){let o=st(()=>au(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${to(e.waits_for)}`,r=st(()=>({progress:e.progress}),
[e]);return r.progress=n??r.progress,l`<div class="with-badge">
			<a class="row" href=${mt(e)}>${e.name?l`<${Pt} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&l`<${jr} job=${e} />`}
			${e.original_id!==e.id&&l`<${me}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">Report of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${eo} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${Us} awaits=${e.awaits} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${Se({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${pn(e.reason)}</p>
		`}`}var Hg=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, their next attempt or a signal."]],
["reserved",["No job is reserved","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["complet\
ed",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function zg({state:e,narrowed:t}){if(t)return l`<${ne} title="No job matches">
			${e?l`Remove a filter, or <a href=${Se({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=Hg.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${ne} title=${n}>${o}<//>`}function Od({params:{prefix:e,from:t},overview:n}){return n.locks?l`<${ce} title="Locks"><${kt} label="Name begins with" param="prefix" value=${e} /><//>
		<${Vg} />
		<${Ug} prefix=${e} from=${t} />`:l`<${ce} title="Locks" />
			<${q}>
				<${ne} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${T("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var Td=.9;function Vg(){let{data:e}=j("kv",ye);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries({locks:t,values:n}).map(
([u,f])=>({name:u,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Gt(f.bytes)} of ${Gt(o.bytes)}`})),i=`of at most ${Rn(o.keys)}`;return l`${a.map(({name:u,share:f})=>f>=Td&&l`<${X} tone="warn">
			<b>The space for ${u} is ${vo(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Me} label="Locks held" value=${C(t.keys)} note=${i} />
			<${Me} label="Waiting for a lock" value=${C(s)} note="calls on this node" />
			<${Me} label="Locks taken" value=${C(r.acquired)}
				note="so far; ${Rn(r.forced)} freed by force" />
			<${Me} label="Values" value=${C(n.keys)} note=${i} />
			${a.map(({name:u,share:f,note:p})=>l`<${Me} label="Space used by ${u}"
				value=${vo(f)} note=${p} tone=${f>=Td?"warn":void 0} />`)}
		</div>`}function Ug({prefix:e,from:t}){let n=j(fe("locks",{prefix:e,cursor:t,limit:tt}),ye),o=ss();if(!n.data)return l`<${q}><${se} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:u})=>l`<${Qg} name=${u} />`},{title:"Holder",style:"holder",cell:({name:u,origin:f,node:p,owner:h,holder:m})=>l`<${Kg} origin=${f} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(p)}</bdi>, owner <bdi>${h}</bdi></p>
				<${Yg} state=${m} name=${u} />`},ci("Held for","w7",({since:u})=>l`
			<time datetime=${u} title="Since ${Ne(W(u))}">${pt(u)}</time>
		`),ci("Expires","w9",u=>l`<${Zg} lock=${u} at=${a} />`),ci("Fence","w8 muted",({fence:u})=>l`<span title="Fencing number ${u}">${u}</span>`),et()&&{title:"Actions",style:"buttons w6",cell:u=>l`<${Xg} lock=${u} />`}];
return l`<div class="locks"><${q}>
		${s.length===0?l`<${Gg} prefix=${e} paged=${!!(t||r)} />`:l`<${Re} label="Locks" columns=${i} rows=${s}
				id=${u=>u.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${Se({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${Se({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function ci(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function Gg({prefix:e,paged:t}){return t?l`<${ne} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${ne} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${Se({prefix:""})}>all locks</a>.
		<//>`:l`<${ne} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Pd="laravel_unique_job:",Jg=[[Pd,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function Qg({name:e}){let[t,n]=Jg.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${ul(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${ul(o)}</span>${ul(e.slice(o.length))}</bdi>
		<a class="tag" href=${Se({prefix:o,from:""})}>${n}</a>`}function ul(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function Kg({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?mt(e):t==="schedule"&&T("schedule",{name:n}),r=l`<${Pt} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var Md={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function Yg({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Md[e]??Md.unknown,r=e==="ended"&&t.includes(Pd);return l`<p class="holder-state" title=${s}><${me} tone=${r?"calm":o}>${n}<//></p>`}function Zg({lock:{expires_in:e,
tied:t},at:n}){let o=W(n)+(e??0),s=o-Lt()<1?"now":`in ${Ue(o-Lt())}`;return l`${e!==null&&l`<span title=${Ne(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function Xg({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await xe("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${ul(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${lt} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var eb=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Cd=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Ed=e=>j(fe("history/names",{range:e}),Te*2),Nd=(e,t)=>t?Ze(e.done*60/t):
de,Rd=({done:e,failed:t})=>t?`${Ze(Math.round(t*1e3/(e+t))/10)}%`:de;function Ad(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${_e(n.
before)} to ${_e(n.after)}`:""}function Ld({params:e,overview:t}){let n=Wn(e),o=Ed(n),s=eb.find(v=>v===e.order)??"done",r=sn(e),{rows:a=[],other:i=null,seconds:u=0}=o.data??{},f=new Map(a.map(v=>[v,Ad(
o.data,v)])),p=a.filter(v=>os(v.name||v.queue,e.match)).sort((v,M)=>(M[s]??-1)-(v[s]??-1)),h=!e.order&&!!o.data?.slower;h&&p.sort((v,M)=>+!f.get(v)-+!f.get(M)),i&&!e.match&&p.push(i);let m=(v,M,R)=>({
title:v,order:M,style:`number w7 ${R}`,cell:k=>_e(k[M])}),_=[{title:"Name",cell:v=>v===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${T("name",{name:v.name,queue:v.name?"":v.queue,range:e.range})}>
					${v.name?l`<${Pt} name=${v.name} />`:l`<span class="muted">Unnamed in </span>${v.queue}`}
				</a>
				${f.get(v)&&l`<p class="remark warn">${f.get(v)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:v=>C(v.done)},{title:"A minute",style:"number w6 large",cell:v=>Nd(v,u)},{title:"Fai\
led",order:"failed",style:"number w6",cell:v=>v===i?C(v.failed):l`<${Fn} n=${v.failed} tone="bad" label="failed"
					href=${T("jobs",{state:"failed",...Cd(v)})} />`},{title:"Share",style:"number w5 large muted",cell:Rd},m("Wait p50","wait_p50","large"),m("Wait p95","wait_p95","medium"),m("Run p50","run_p50","me\
dium"),m("Run p95","run_p95","small")],y=e.match?"No job has had such a name":`No jobs in the last ${n}`;return l`<${ce} title="Names">
			<${kt} label="Find a name" value=${e.match} />
			<${Bn} range=${n} />
		<//>
		${!t.names&&l`<${X} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${q}>
			${!o.data&&l`<${se} of=${o} />`}
			${o.data&&p.length===0&&l`<${ne} title=${y}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${p.length>0&&l`
				<${Re} label="Names" columns=${_} order=${h?void 0:s}
					rows=${p.slice(r,r+tt)}
					id=${v=>`${v.queue} ${v.name}`} />
				<${rn} from=${r} total=${p.length} />
			`}
		<//>`}function Fd({params:e}){let{name:t="",queue:n=""}=e,o=Cd(e),s=Wn(e),r=ws(s,o),a=oo(o),{data:i}=Ed(s),u=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=u&&Ad(i,u),p=["Names",T("names",{range:e.
range})];return l`<${ce} title=${t||`Unnamed in ${n}`} above=${p}>
			<a class="button" href=${T("jobs",o)}>Show its jobs</a>
			<${Bn} range=${s} />
		<//>
		${f&&l`<${X} tone="warn">${f}, in the median.<//>`}
		<div class="figures">
			<${Me} label="Completed" value=${u?C(u.done):de}
				note="${u&&i?Nd(u,i.seconds):0} a minute"
				href=${T("jobs",{state:"completed",...o})} />
			<${Me} label="Failed" value=${u?C(u.failed):de}
				note=${u?.failed?`${Rd(u)} of those that ended`:`in the last ${s}`}
				tone=${u?.failed?"bad":void 0} href=${T("jobs",{state:"failed",...o})} />
			<${Me} label="Wait p50" value=${_e(u?.wait_p50??null)} note="half start sooner" />
			<${Me} label="Wait p95" value=${_e(u?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Me} label="Run p50" value=${_e(u?.run_p50??null)} note="half are quicker" />
			<${Me} label="Run p95" value=${_e(u?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${ys} history=${r} backlog=${!1} />
		<${vs} history=${r} />
		<${so} polled=${a} filter=${o} />`}function qd(e){return(e?`last backup ${Ue(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*Dd(e){e?.overdue&&(yield{tone:"warn",href:T("schedules"),text:`The last good backup is ${Ue(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var tb={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function Id({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return l`<${q} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${nb} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${C(t.length)} of ${C(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function nb({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:u,trouble:f}=e,p=[[i?"Were waiting":"Waiting",a===null?de:C(n)],["Refused",a===null?de:
C(o)],["Oldest row",r===null?de:Ue(r)],["Receipts",C(u)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${me} tone="warn">${tb[f]??f}<//>`}
			</div>
			<p class="muted"><${ob} outbox=${e} /></p>
		</div>
		<dl>${p.map(([h,m])=>l`<div><dt>${h}</dt><dd>${m}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function ob({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Ue(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Ue(e)} ago by <bdi>${n}</bdi>`}
function*jd(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:$e(o)})}var sb=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],rb=["failed","requests","p50","p95"],Wd=5;function Bd({params:e}){let{since:t="1h",route:n=""}=e,o=j(fe("pages",{since:t,
route:n}),["reload","1h"].includes(t)?ye:rt),{data:s}=o,r=n?["Pages",T("pages",{since:e.since})]:void 0,a=l`<${ce} title=${n||"Pages"} above=${r}>
		${!n&&l`<${kt} label="Find a route" value=${e.match} />`}
		<${Zn} label="Time range" options=${sb} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:u})=>l`<${X} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${$e(u)}
		<//>`)}
		<${Gd} sums=${s.total} label="Requests" note="since ${Ne(W(s.since))}" />
		<${lb} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${ab} errors=${s.errors.filter(i=>Vd(i,e))} />`}
		<${cb} range=${ib(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${ub} nodes=${s.nodes} />`}`:l`${a}<${se} of=${o} />`}function Hd({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${U(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${Gd} sums=${e} label="Pages" note=${t} href=${T("pages")} />`}function*zd({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=T("pages",{since:"reload"}),u=`in the last ${e/60} minutes`;if(o>0){let f=o<n?C(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${C(
n)} of ${U(t,"page")} failed ${u}.`,advice:`${f} of them since the last reload${r?`, most often ${ui(r)}`:""}.`}}else if(s>0){let f=`${U(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${u}.`}}else if(n>0){let f=`${U(n,"page")} failed ${u}.`;yield{tone:"calm",href:T("pages"),text:f,advice:"None has since the last reload."}}if(a.length>0){let f=`\
The pages of ${U(a.length,"node")} are not counted here.`;yield{tone:"calm",href:T("pages"),text:f,advice:$e(a[0].reason)}}}var ui=({method:e,route:t})=>`${e} ${t}`,Vd=(e,t)=>os(ui(e),t.match),Ud=({failed:e,
requests:t})=>e?vo(e/t):de;function Gd({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Me} label=${t} value=${C(e.requests)} note=${n} href=${o} />
		<${Me} label="Failed pages" value=${C(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${Ud(e)} of them`:"no 5xx"} href=${o} />
		<${Me} label="Page time p50" value=${_e(e.p50)} note="half are quicker" href=${o} />
		<${Me} label="Page time p95" value=${_e(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var Jd=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>C(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${C(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:Ud},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>_e(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>_e(e.p95)}];function Qd({
route:e}){return l`<a class="row route" href=${Se({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function lb({pages:{routes:e,other:t},params:n}){let o=rb.find(i=>i===n.order)??"failed",s=sn(n),r=e.filter(i=>Vd(i,n)).sort((i,u)=>(u[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${Qd} route=${i} />`:l`<span class="muted">All others</span>`},...Jd];return l`<${q}>
		${r.length===0&&l`<${ne} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${Re} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+tt)}
				id=${i=>`${i.guessed} ${ui(i)}`} />
			<${rn} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function ab({errors:e}){let[t,n]=B(!1),o=we(null),s=we(e);if(ns(o.current)||(s.current=e),e.length===0)return null;let r=e.length>Wd&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${C(e.length)}`}
	</button>`;return l`<${q} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,Wd)).map(a=>l`<li>
				<div>
					<${me} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${Qd} route=${a} />
					<span class="muted"><${pe} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function ib(e){let t=(Lt()-W(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function cb({range:e,route:t}){let n=j(fe("history/pages",{range:e,route:t}),e==="hour"?Te*2:rt),{data:o}=n,s=st(()=>o&&
ri(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${se} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Mn} ...${r} title="Pages a minute" lines=${a} format=${Ze} tick=${Rn} />
		<${Mn} ...${r} title="Page time" lines=${i} format=${_e} tick=${_e} log />
	</div>`}function ub({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${pe} at=${n.since} />`},...Jd.map(n=>({...n,order:void 0}))];
return l`<${q} title="By node">
		<${Re} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Lo=e=>e.remote_workers?.total??0;function Kd({params:e,progressOf:t}){let n=sn(e),o=fe("remote-workers",{match:e.match,limit:tt,offset:n||""}),s=j(o,ye),{data:r}=s;return l`<${q} title="Remote workers" aside=${r&&
`${C(r.running)} of ${C(r.total)} busy`}>
		${!r&&l`<${se} of=${s} />`}
		${r?.incomplete&&l`<${X} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${ne} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after its last poll.
		<//>`}
		${!!r?.total&&l`
			<${fb} workers=${r.workers} progressOf=${t} />
			<${rn} from=${n} total=${r.total} />
		`}
	<//>`}function fb({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>`},{title:"Job",cell:r=>l`<${db} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&pt(r.since)},{title:"\
Times out",style:"number w8 medium",cell:({job:r})=>r&&l`<${pe} at=${r.lease_ends_at} />`},et()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${Dr} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${Re} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function db({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">polled <${pe} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${mt(t)}>${t.
name?l`<${Pt} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${U(o,"more job")}`}
		</p>
		<${eo} of=${n(t)} running />`}var Yd={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},Zd=({id:e})=>T("scheduled-task",{id:e});function Xd({task:e}){
return e.paused?l`<${me} tone="warn">Paused<//>`:e.hanging_since?l`<${me} tone="bad">Hanging<//>`:e.failing_since?l`<${me} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${me} tone="bad">Overdue<//>`}function mb({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&W(t)>W(e.started_at)))return l`Skipped<p class="muted"><${pe} at=${t} /></p>`;if(!e)return l`<span class="faint">${de}</span>`;let[n,o]=Yd[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${pe} at=${e.started_at} /></p>`}var pb=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${Zd(e)}><${Pt} name=${e.name} /></a>
				<${Xd} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${mb} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?_e(e.duration_ms/1e3):de},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&W(e)<=Lt()?"due":l`<${pe} at=${e} />`}];function fi({schedule:e,params:t}){let n=sn({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:tt,offset:n||""},s=j(fe("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${kt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${q} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${se} of=${s} />`}
		${r?.total===0&&l`<${ne} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${Re} label="Scheduled tasks" columns=${pb} rows=${r.tasks}
				id=${i=>i.id} />
			<${rn} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function em({params:{id:e=""}}){let t=j(ae("scheduled-tasks",e),ye*2);if(!t.data||t.problem?.status===404)return l`<${ce} title="Scheduled task" above=${["Schedules",T("schedules")]} />
			<${se} of=${t} />`;let{task:n,runs:o}=t.data,s=T("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Ne(W(n.next_at))}, ${An(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",C(n.runs)],["Failed",n.failed>0&&C(n.failed)],["Han\
ging since",n.hanging_since&&Ne(W(n.hanging_since))],["Failing since",n.failing_since&&Ne(W(n.failing_since))],["Last skipped",n.skipped_at&&`${An(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(u=>u.error)??
o.find(u=>u.ended_at);return l`<${ce} title=${n.name} above=${["Schedules",T("schedules")]}
			badge=${l`<${Xd} task=${n} />`}>
			<${hb} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${X} tone="bad">
			<b>It is overdue: it was due at ${Ne(W(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${q} title="Runs">
				${o.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(u=>l`<${$b} key=${u.started_at} run=${u} open=${u===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Jt} rows=${a} /><//>
			</div>
		</div>`}function hb({task:e}){return l`<${lt} verb="Forget" act=${async()=>(await xe("DELETE",ae("scheduled-tasks",e.id)),Yn(T("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function $b({run:e,open:t}){let[n,o]=Yd[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${_e(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Ne(W(e.started_at))}</span>
		</header>
		<${Oo} text=${e.error} open=${t} />
		<${Gs} text=${e.output} open=${t} />
	</li>`}function gb(e){return e.hanging_since?["hangs",`A run began ${An(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${An(e.stayed_out_at??
"")}.`]}function*tm(e){let{first:t=[],total:n=0}=e??{};for(let o of t){let[s,r]=gb(o);yield{tone:"warn",href:Zd(o),text:`The scheduled task \u201C${o.name}\u201D ${s}.`,advice:r}}if(n>t.length){let o=`${U(
n-t.length,"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:T("schedules"),text:o}}}var bb=4;function om({overview:e}){let t=j("doctor",rt),n=j("notices",rt),[o,s]=B(!1),r=yb(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:_})=>_!=="calm"),i=Math.min(Math.max(a.length,2),bb),
u=a[0]?.tone??"good",f=a.length?`${U(a.length,"thing needs","things need")} attention`:"All is well",p=U(e.nodes.total,"node"),h=U(e.queues.total,"queue"),m=(o?r:r.slice(0,i)).map(({tone:_,text:y,advice:v,
href:M})=>l`<li class=${_}>
		<p>${M?l`<a href=${M}>${y}</a>`:l`<b>${y}</b>`} <span class="muted">${v}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${u}><${jt} name=${u} />${f}</h2>
			<div class="aside">${p} · ${h} · ${_b(e)} · ${qd(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${m}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":wb(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function _b(e){let t=U(e.processes.total,"worker process","worker processes");if(Lo(e)===0)return t;let n=U(Lo(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function wb(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&U(t,"hint")].filter(Boolean).join(", and ")}`}function yb(e,t,n){let o=[...vb(e),...Dd(e.backup),...jd(e.outboxes),...tm(e.troubled_tasks),...kb(e,t),...xb(e.notes,
n)],s=["bad","warn","calm"];return[...zd(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*vb({nodes:e,ready:t,reason:n,names:o}){let s=T("cluster");e.leader?t||(yield{tone:"bad",
href:s,text:"This node is not ready.",advice:$e(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let r=e.leader?"The o\
thers go on without it. Start it again, or replace it.":"Start it again.";for(let a of e.down)yield{tone:"bad",href:s,text:`Node ${a} is down.`,advice:r};for(let a of o?e.silent:[])yield{tone:"warn",href:s,
text:`Node ${a} does not answer.`,advice:"It may hang, or be overloaded."}}function*kb({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:T("queue",{name:r}),text:`No wo\
rker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:T("schedule",{name:r}),
text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:T("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It starts no run\
 until you resume it."};for(let{kind:r,subject:a,text:i}of s){let u={tone:"warn",text:$e(i)};if(r==="wait"&&!e.includes(a)){let f=n.limited.find(({queue:p})=>p===a);yield{...u,href:T(a?"queue":"queues",
{name:a}),advice:f?`Its jobs wait for ${to(f.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...u,href:T(
"jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...u,href:T("workers"),advice:"Otherwise a job stays \
reserved until its lease ends."};else if(r==="schedule_missed"){let f=T(a?"schedule":"schedules",{name:a}),h=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"I\
t goes on with its next run.";yield{...u,href:f,advice:h}}}if(o.failed>0){let r=`${U(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:T("jobs",{state:"failed"}),text:r,advice:"Look at \
the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",href:T("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.
paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:T("queues"),text:`${U(n.paused_total,"queue")} are paused:`,advice:r}}}var nm=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;
function*xb(e,t){for(let{check:n,level:o,text:s,advice:r}of t)if(!(o==="ok"||/^queues?\b/.test(n)||n==="failed pages")&&!(nm.test(s)||r==="do what the line says"))if(n==="node"){let a=s.startsWith("da\
emon ")?T("workers"):void 0;yield{tone:o==="problem"?"bad":"warn",href:a,text:$e(s),advice:$e(r)}}else{let a=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:a,advice:`${s}\
. ${$e(r)}`}}for(let n of e.filter(o=>!nm.test(o))){let[,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(r=>r.text.startsWith(o)&&r.text!==n)||(yield{tone:"warn",text:$e(o),advice:$e(s)})}}function sm({params:e,overview:t}){let n=Wn(e),o=ws(n),s=j(n==="hour"?"":"history?range=hour",ye*5),r=o.data?.step===10?o.data:s.data,a=j("queues?order=load&limit=6",ye*2),i=oo({}),{jobs:u,oldest:f}=t;
return l`<${ce} title="Overview"><${Bn} range=${n} /><//>
		<${om} overview=${t} />
		<div class="figures">
			<${Me} label="Pushed" value=${Ze(ll(r,"pushed"))}
				note="jobs a minute" href=${T("names")} />
			<${Me} label="Completed" value=${Ze(ll(r,"done"))}
				note="jobs a minute" href=${T("jobs",{state:"completed"})} />
			<${Me} label="Ready" value=${C(u.ready)}
				note="and ${C(u.delayed)} delayed" href=${T("jobs",{state:"ready"})} />
			<${Me} label="Oldest wait" value=${f?pt(f.since):de}
				note=${f?`in ${f.queue}`:u.ready?"all are paused or parked":"no job waits"}
				href=${f?T("queue",{name:f.queue}):T("queues")} />
			<${Me} label="Reserved" value=${C(u.reserved)}
				note="on ${Sb(t)}" href=${T("workers")} />
			<${Me} label="Failed" value=${C(u.failed)} tone=${u.failed?"bad":void 0}
				note="${Ze(ll(r,"failed"))} more a minute" href=${T("jobs",{state:"failed"})} />
		</div>
		<${Hd} pages=${t.pages} />
		<${Id} list=${t.outboxes} />
		<${ys} history=${o} />
		<div class="halves">
			<${so} polled=${i} />
			<${q} title="Fullest queues" aside=${l`<a href=${T("queues")}>All queues</a>`}>
				${!a.data&&l`<${se} of=${a} />`}
				${a.data?.total===0&&l`<${ai} />`}
				${!!a.data?.total&&l`
					<${ii} queues=${a.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${vs} history=${o} />`}function Sb(e){let t=U(e.processes.total,"process","processes"),n=Lo(e);return n===0?t:e.processes.total>0?`${t}, ${C(n)} remote`:U(n,"remote worker")}function rm({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=j(t?ae("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=U(o.slots.length,
"run"),i=s===r?`of ${Ne(W(s))}`:`from ${Ne(W(s))} to ${Ne(W(r))}`,u=async()=>{let{ids:h}=await xe("POST",fe(ae("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${U(h.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],p=l`<${lt} verb="Back-fill ${a}" act=${u} ask=${f} style="primary" />`;return l`<${q} title="Missed runs" aside=${et()&&
p}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var lm=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function am({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var im=e=>!!(e.failing_since||e.refused||e.uncomputable),di=e=>im(
e)||e.troubled_tasks>0;function cm({schedule:e}){return e.paused?l`<${me} tone="warn">Paused<//>`:im(e)?l`<${me} tone="bad">Failing<//>`:di(e)&&l`<${me} tone="bad">${U(e.troubled_tasks,"task")} in trouble<//>`}
function um({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${lt} verb="Run now" of=${e} act=${async()=>{let{id:r}=await xe("POST",ae("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:mt({queue:t,id:r})}}} style=${o??"primary"} />
		<${qs} kind="schedules" name=${e} paused=${n} style=${o} />`}function fm({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${U(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function dm({upcoming:e}){let t=e?[32,64].map(n=>`${Ls(e.from+n*e.step)} ${Tr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function mm({params:e}){
let t=j("schedules",Te),n=j("schedules/upcoming",rt*4),o=sn(e),s=(t.data?.schedules??[]).filter(u=>os(u.name,e.match)).sort((u,f)=>Number(di(f)||f.paused)-Number(di(u)||u.paused)),a=[{title:"Schedule",
cell:u=>l`<div class="with-badge">
					<a class="row" href=${T("schedule",{name:u.name})}>${u.name}</a>
					<${cm} schedule=${u} />
				</div>
				<p class="arguments">${am(u)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:u})=>{let[f,p]=lm.get(u?.outcome??"")??[de,"faint"];return l`<span class=${p}>${f}</span>
			${u&&l`<p class="muted"><${pe} at=${u.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:u=>l`<${pe} at=${u.next_at} />`},{title:l`<${dm} upcoming=${n.data} />`,style:"quarter medium",cell:u=>l`<${fm} upcoming=${n.
data} name=${u.name} />`},et()&&{title:"Actions",style:"buttons w11 medium",cell:u=>l`<${um} schedule=${u} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return l`<${ce} title="Schedules"><${kt} label="Find a schedule" value=${e.
match} /><//>
		<${q}>
			${!t.data&&l`<${se} of=${t} />`}
			${t.data&&s.length===0&&l`<${ne} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&l`
				<${Re} label="Schedules" columns=${a} rows=${s.slice(o,o+tt)}
					id=${u=>u.name} />
				<${rn} from=${o} total=${s.length} />
			`}
		<//>
		<${fi} params=${e} />`}function pm({params:e}){let{name:t=""}=e,n=j("schedules",Te),o=j(ae("schedules",t,"history"),ye*2),s=j(`${ae("schedules",t,"next")}?limit=5`,Te),r=j("schedules/upcoming",rt*4),
a=ss(),i=n.data?.schedules.find(_=>_.name===t),u=i&&l`<${cm} schedule=${i} />`,f=l`<${ce} title=${t} above=${["Schedules",T("schedules")]} badge=${u}>
		${i&&l`<${um} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${se} of=${n.data?o:n} />`;let p=o.data?.runs,h=[["Rule",l`<code>${am(i)}</code>`],["Queue",l`<a href=${T("jobs",{queue:i.queue})}>${i.queue}</a>`],["Fired",C(i.fired)],["Fa\
iled",i.failed>0&&C(i.failed)],["Failing since",i.failing_since&&Ne(W(i.failing_since))],["Skipped",i.skipped>0&&`${C(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${C(i.missed)}\
, the last ${An(i.last_missed_at)}: ${i.missed_reason}`]],m=s.data?.next.map(_=>[Ne(W(_)),l`<${pe} at=${_} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${X} tone="bad">${$e(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${X} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${rm} schedule=${i} />
		${i.tasks>0&&l`<${fi} schedule=${t} params=${e} />`}
		<div class="job">
			<${q} title="Runs">
				${!p&&l`<${se} of=${o} />`}
				${p?.length===0&&l`<${ne} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!p?.length&&l`<ol class="timeline">
					${p.map((_,y)=>l`
						<${Tb} key=${_.job} run=${_} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${q} title="Details"><${Jt} rows=${h} /><//>
				<${q} title="The next 24 hours">
					<div class="inside">
						<${fm} upcoming=${r.data} name=${t} />
						<${dm} upcoming=${r.data} />
					</div>
					<${Jt} rows=${m} />
					${s.data?.next.length===0&&l`<${ne} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function Tb({run:e,queue:t,open:n,nameOf:o}){let[s,r]=lm.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${_e(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${mt({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Ne(W(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${Oo} text=${e.reason||e.cut_off} open=${n} />`}
		<${Gs} text=${e.output} open=${n} />
	</li>`}var mi=`pogod wanted ${location.pathname}`,Mb=10*6e4;function Ob(e){So(t=>t.setItem(mi,`${Date.now()} ${e}`))}function Pb(){let[,e,t=""]=/^(\d+) (.*)$/.exec(So(n=>n.getItem(mi))??"")??[];return So(n=>n.
removeItem(mi)),Date.now()-Number(e)<Mb?t:""}function hm({address:{view:e,params:t},onDone:n}){let[o,s]=B({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await _c(i),await n();let u=Pb();
e==="sign-in"&&yo(t.view?`#/${t.view}`:u||T(""))}catch(u){s({busy:!1,refusal:$e(it(u).message)})}}We(()=>{e!=="sign-in"&&Ob(T(e,t))},[e,t]),We(()=>{e!=="sign-in"||!t.code||(yo(T("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let u=new FormData(i.target).get("token");o.busy||r({token:String(u).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${sa} alt="" width="36" height="36" />
		<${ce} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${X} tone="bad">${o.refusal}<//>`}</div>
		${Ve.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ve.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ve.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Sr()&&!o.busy&&l`<p><a href=${T("")}>Go on as ${Ve.name}</a></p>`}
	</main>`}var Hn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function Cb({view:e,params:t}){return new Map([["pages",Hn("since","route","match","order","from")],["jobs",Nu],["queues",Hn("match","order","from")],
["names",Hn("match","order","from","range")],["name",Hn(t.name?"name":"queue","range")],["batches",Hn("match","from")],["schedules",Hn("match","from","task","tasks-from")],["workers",Hn("match","from",
"range")],["locks",Hn("prefix","from")],["channels",Hn("app","match")]]).get(e)}function Eb(e){let t=Cb(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.
entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"\
is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function $m({address:e,children:t}){let n=Eb(e);return n?l`<${ce} title="Not understood" />
		<${q}><${ne} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${Se({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${T("")}>begin at the overview</a>.
		<//><//>`:t}var Nb=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?_m(e):de},{title:"State",style:"w7",cell:Ab},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||de},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?pt(e):de},{title:"Restarts",style:"number w6",cell:({restarts:e})=>C(e)}];function gm({daemons:e=[]}){
return e.length>0&&l`<${q}>
		<${Re} label="Daemons" columns=${Nb} rows=${e}
			id=${t=>t.name} />
	<//>`}function bm({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${To(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${Rb} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function Rb({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${q}>
		<${X} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${_m(e)}<//>
		${o&&l`<${xo} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function Ab({state:e,failing:t}){return t?l`<${me} tone="bad">Failing<//>`:e==="running"?l`<${me} tone="good">Running<//>`:l`<${me} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function _m({
last_exit:e,last_exit_at:t}){return l`<${pe} at=${t} />: ${e}`}var ks=e=>e.max_processes>e.processes;function wm(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(ks):[]}function ym({scaling:e,range:t}){let n=j(fe("history/processes",{range:t}),t==="hour"?Te*2:rt),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${Lb} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${se} of=${n} /></div>`}function Lb({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=st(()=>{let i=s.hosts.find(({name:h})=>h===e);if(!i)return;
let u=si(i.processes,i.processes.length),f=i.processes.map((h,m)=>s.from+m*s.step).slice(u),p=[{label:"Processes",colour:"accent",values:i.processes.slice(u),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(u)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:p}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Mn} ...${r} title=${t} marks=${s.marks} format=${Ze} tick=${a} />`}function xm({params:e,overview:t}){let n=j("nodes",ye),o=n.data?.nodes,s=wm(o?.find(f=>f.self)?.report),r=qr(t.jobs.reserved>0),a=Wn(e),i=Lo(t)>0||!!e.match,u=i?o?.filter(f=>!Fb(f)):o;return l`<${ce} title="Workers">
			${i&&l`<${kt} label="Find a remote worker" value=${e.match} />`}
			${s.length>0&&l`<${Bn} range=${a} />`}
		<//>
		${o&&l`<${bm} nodes=${o} />`}
		${i&&l`<${Kd} params=${e} progressOf=${r} />`}
		${!o&&l`<${se} of=${n} />`}
		${u?.map(f=>l`
			${t.nodes.total>1&&l`<h2 class="part">${To(f)}</h2>`}
			${f.self&&s.length>0&&l`<${ym} scaling=${s} range=${a} />`}
			<${qb} key=${f.id} node=${f} withRemote=${i} progressOf=${r} />
		`)}`}var Fb=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function qb({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${X} tone=${e.up?"warn":"b\
ad"}>
			${e.up?$e(e.error):`Node ${To(e)} is down.`}
		<//>`;let s=o.workers.filter(u=>u.processes>0),r=s.filter(vm),a=s.filter(u=>!vm(u)),i=o.workers.filter(u=>u.processes===0).flatMap(u=>u.list);return l`
		${r.length===0&&!t&&l`<${q}>
			<${ne} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${km} workers=${r} progressOf=${n} />
		<${Bb} report=${o} />
		<${km} workers=${a} progressOf=${n} />
		<${gm} daemons=${o.daemons} />
		${i.length>0&&l`<${q} title="Runs of schedules, and other processes">
			<${Sm} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var vm=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function km({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${Ib} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var Db=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function Sm({label:e,list:t,progressOf:n}){return l`<${Re} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||de},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${mt(r)}>
						${r.name?l`<${Pt} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${me} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${eo} of=${n(r)} running />`:l`<span class="muted">${Db.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&pt(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${T("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function Ib({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${me} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=ks(e)?` \xB7 ${Tm(e)} processes`:"";return l`<${q} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${jb} worker=${e} /></div>
		<${Sm} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${pe} at=${e.last_error_at} />: ${pn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function jb({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${T("schedule",{name:e})}>Its runs</a>`:
l`${n.slice(0,12).map(o=>l`<a class="tag" href=${T("queue",{name:o})}>${o}</a>`)}
		${n.length>12&&l`<span class="muted">and ${U(n.length-12,"more queue")}</span>`}`}var Tm=e=>ks(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,Wb=e=>ks(e)?e.current_processes:e.processes;
function Bb({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`\
Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${Wb(r)}`},o.some(ks)&&{title:"Processes",style:"number w7 small",cell:Tm},{title:"\
Waiting",style:"number w6",cell:r=>C(r.queued)},{title:"Served",style:"number w8 small",cell:r=>C(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?de:C(r)}];return o.length>
0&&l`<${q}>
		<${Re} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var Hb=new Map([["",[sm,""]],["pages",[Bd,"pages","route"]],["queues",[wd,"queues"]],["queue",[vd,"queues","name"]],["jobs",[Sd,"jobs"]],["job",[wu,"jobs","queue","id"]],["names",[Ld,"names"]],["name",
[Fd,"names","name","queue"]],["batches",[Dc,"batches"]],["schedules",[mm,"schedules"]],["schedule",[pm,"schedules","name"]],["scheduled-task",[em,"schedules","id"]],["locks",[Od,"locks"]],["workers",[
xm,"workers"]],["channels",[Ic,"channels"]],["cluster",[jc,"cluster"]]]);function zb(){let e=yc(),[t,n]=B({}),o=we(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Ql()})}catch(r){
let a=it(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return We(()=>{s(),wo.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Sr()||e.view==="sign-in"?l`<${hm} address=${e} onDone=${s} />`:l`<${Vb} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${se} of=${t} /></main>`}function Vb({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=j("overview",ye),{data:r,problem:a}=s;We(()=>r&&kc(r.at),[r]),Mc(),Gb();let[i,u,...f]=Hb.get(n)??[Jb,"none"],p=JSON.stringify([n,f.map(y=>o[y])]),h=Tc(e,p),m=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",_=r?l`<${Ub} key=${p}>
			<${$m} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${se} of=${s} />`;return l`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${Ac} entry=${u} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${X} tone="bad">
					<b>${$e(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&l`<${X} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${_}
		</main>
		<${Nc} />`}function Ub({children:e}){let[t]=hc(n=>reportError(n));return t?l`<${X} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Gb(){Ot(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Yn(T("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function Jb(){return l`<${ce} title="Not found" />
		<${q}><${ne} title="No view has this address">Begin at <a href=${T("")}>the overview</a>.<//><//>`}document.body.replaceChildren();rc(l`<${zb} />`,document.body);
